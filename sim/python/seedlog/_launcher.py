"""Finds Java, Seedlog's jars and the class cache. The Node package's lib/launcher.js follows the same rules."""

from __future__ import annotations

import hashlib
import os
import re
import shutil
import stat
import subprocess
import sys
import tempfile
from pathlib import Path

from ._errors import SeedlogError

__tracebackhide__ = True

_INSTALL_JAVA = "install a JDK 25 or newer, or set JAVA_HOME to one"


def _home() -> Path:
    return Path(os.environ.get("SEEDLOG_HOME") or Path(__file__).parent / "bundle").absolute()


def _is_checkout(home: Path) -> bool:
    return (home / "pom.xml").is_file()


def _find_java(home: Path) -> Path:
    java_home = home / "java" if (home / "java").is_dir() else os.environ.get("JAVA_HOME")
    java = shutil.which("java", path=os.path.join(java_home, "bin") if java_home else None)
    if not java:
        raise SeedlogError(f"There is no java in {java_home or 'the PATH'}; {_INSTALL_JAVA}.")
    return Path(java).resolve()


def _version_of(java: Path) -> str:
    try:
        text = (java.parent.parent / "release").read_text(errors="replace")
    except OSError:
        text = subprocess.run([java, "-version"], capture_output=True).stderr.decode(errors="replace")
    found = re.search(r'(?:JAVA_VERSION=|version )"(\d[^"]*)"', text)
    if not found:
        raise SeedlogError(f"Failed to determine the version of {java}; {_INSTALL_JAVA}.")
    return found[1]


def _is_trusted(cache: Path) -> bool:
    """Whether only this user and root can write or replace the file. The JVM runs its code without verifying it."""
    if os.name != "posix" or not cache.is_file() or cache.is_symlink():
        return False
    for status in (cache.stat(), cache.parent.stat()):
        is_sticky = stat.S_ISDIR(status.st_mode) and status.st_mode & stat.S_ISVTX
        if status.st_uid not in (0, os.geteuid()) or status.st_mode & 0o022 and not is_sticky:
            return False
    return True


class _Installation:
    """The package's bundle or a Seedlog release, with the JVM that runs it."""

    def __init__(self, home: Path) -> None:
        options = [home / "bin" / "lib" / name for name in ("jvm.options", "test-cluster.options")]
        if not options[0].is_file():
            raise SeedlogError(f"{options[0]} does not exist; set SEEDLOG_HOME to a Seedlog release or checkout")
        java = _find_java(home)
        version = _version_of(java)
        major = int(re.split(r"\D", version)[0])
        if major < 25:
            raise SeedlogError(f"{java} is Java {version}; {_INSTALL_JAVA}.")
        jars = [jar for folder in ("lib", "lib/sim") for jar in sorted((home / folder).glob("*.jar"))]
        modules = [f"-Dseedlog.{name}.path={home / 'lib' / name}" for name in ("s3", "plugins")]
        self.jvm = [str(java), *(f"@{file}" for file in options), *modules, "-cp", os.pathsep.join(map(str, jars))]
        # The JVM would run the classes of a stale cache, so the name changes with the JVM and the jars.
        key = repr([self.jvm, version, [(file.stat().st_size, file.stat().st_mtime) for file in jars + options]])
        self.cache = home / "lib" / ".classes" / f"python-{hashlib.sha256(key.encode()).hexdigest()[:16]}.jsa"

    def cache_options(self) -> list[str]:
        if os.environ.get("SEEDLOG_CDS") == "off" or not _is_trusted(self.cache):
            return []
        return [f"-XX:AOTCache={self.cache}", "-Xlog:aot=off", "-Xlog:cds=off"]


def command() -> list[str]:
    """The command line of `seedlog test-cluster`. It never builds a class cache."""
    home = _home()
    if _is_checkout(home):
        if os.name != "posix":
            raise SeedlogError("On Windows, SEEDLOG_HOME must be a Seedlog release, not a checkout.")
        # A checkout's launcher first rebuilds changed sources.
        return [str(home / "bin" / "seedlog"), "test-cluster"]
    installation = _Installation(home)
    options = installation.cache_options() + os.environ.get("SEEDLOG_OPTS", "").split()
    return [*installation.jvm, *options, "dev.seedlog.sim.cli.SimMain", "test-cluster"]


def build_cache() -> Path:
    """Builds the class cache in the installation, replaces any earlier cache, and returns the file."""
    if os.name != "posix":
        raise SeedlogError("The class cache is not supported on Windows.")
    if _is_checkout(_home()):
        raise SeedlogError("SEEDLOG_HOME is a checkout; run its `bin/seedlog build-cache` instead.")
    installation = _Installation(_home())
    cache = installation.cache
    cache.parent.mkdir(mode=0o755, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=cache.parent) as folder:
        print("Building the class cache, which takes a few seconds.", file=sys.stderr)
        built = Path(folder, "cache")
        training = [*installation.jvm, f"-XX:AOTCacheOutput={built}", "dev.seedlog.sim.cli.TestClusterTraining"]
        run = subprocess.run(training, env={}, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        if run.returncode or not built.is_file():
            raise SeedlogError(f"Failed to build the class cache. {run.stdout.decode(errors='replace')[-2000:]}")
        for earlier in cache.parent.glob("python-*.jsa"):
            earlier.unlink()
        built.chmod(0o644)
        built.replace(cache)
    if not _is_trusted(cache):
        raise SeedlogError(f"The class cache will not be used, because other users can write to {cache.parent}.")
    return cache
