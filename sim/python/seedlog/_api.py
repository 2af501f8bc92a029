"""Starts `seedlog test-cluster`, and calls its HTTP API."""

from __future__ import annotations

import json
import os
import secrets
import subprocess
import tempfile
from contextlib import closing
from http.client import HTTPConnection, HTTPException
from typing import Any
from urllib.parse import urlsplit

from . import _launcher
from ._errors import SeedlogError, WaitTimeout

__tracebackhide__ = True

_ERRORS = {400: ValueError, 409: AssertionError, 413: ValueError, 504: WaitTimeout}


class Api:
    """The cluster's process. It exits when its standard input closes, so it never outlives the test runner."""

    def __init__(self, arguments: list[str]) -> None:
        command = [*_launcher.command(), "--exit-on-eof", *arguments]
        self._token = secrets.token_hex()
        environment = {**os.environ, "SEEDLOG_TEST_TOKEN": self._token}
        self._errors = tempfile.TemporaryFile("a+", errors="replace")
        self._process = subprocess.Popen(
            command,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=None if "SEEDLOG_LOG_LEVEL" in environment else self._errors,
            env=environment,
            start_new_session=True,
        )
        # The JVM prints its own warnings to standard output.
        for line in self._process.stdout or ():
            if line.startswith(b"{"):
                self.addresses = json.loads(line)
                return
            self._errors.write(line.decode(errors="replace"))
        error = self._failure("failed to start")
        self.close()
        raise error

    def _failure(self, what: str) -> SeedlogError:
        self._errors.seek(0)
        return SeedlogError(f"The test cluster {what}. {self._errors.read()}".strip())

    def call(self, path: str, **fields: Any) -> Any:
        try:
            with closing(HTTPConnection(urlsplit(self.addresses["url"]).netloc)) as connection:
                connection.request("POST", path, json.dumps(fields), {"Authorization": f"Bearer {self._token}"})
                response = connection.getresponse()
                result = json.load(response)
        except (OSError, HTTPException) as error:
            raise self._failure(f"did not respond: {error}") from None
        if response.status != 200:
            raise _ERRORS.get(response.status, SeedlogError)(result["error"])
        return result

    def close(self) -> None:
        if not self._errors.closed:
            # Closing standard input would not be enough if a forked process has inherited the pipe. Windows has no
            # fork, and `terminate` would leave the brokers' data behind there.
            if os.name == "posix":
                self._process.terminate()
            self._process.communicate()
            self._errors.close()
