"""`python -m seedlog build-cache` builds the class cache, which makes the cluster start faster."""

import sys

from ._errors import SeedlogError
from ._launcher import build_cache

if sys.argv[1:] != ["build-cache"]:
    sys.exit("usage: python -m seedlog build-cache")
try:
    print(f"Built {build_cache()}")
except (SeedlogError, OSError) as error:
    sys.exit(str(error))
