"""Builds the pytest-seedlog wheel, which contains the Python package and Seedlog's jars.

pip calls this PEP 517 backend in a checkout, and the backend builds the jars with the checkout's launcher. It uses only
the standard library, so an installation needs no package index. ci/packaging/test-packages supplies prebuilt files:

    python build_backend.py BUNDLE OUTPUT_FOLDER
"""

from __future__ import annotations

import base64
import hashlib
import os
import subprocess
import sys
import zipfile
from pathlib import Path

PROJECT = Path(__file__).resolve().parent
CHECKOUT = PROJECT.parent.parent
# Besides Seedlog's own license, these cover the libraries that NOTICE lists. ci/packaging/test-packages has the same
# licenses for the npm package.
LICENSES = "Apache-2.0 AND BSD-2-Clause AND BSD-3-Clause AND CC0-1.0 AND EPL-1.0 AND MIT"
RUNTIME_LICENSE = "GPL-2.0-only WITH Classpath-exception-2.0"
METADATA = """\
Metadata-Version: 2.4
Name: pytest-seedlog
Version: {version}
Summary: A Kafka-compatible test cluster with fault injection, without Docker
Requires-Python: >=3.9
License-Expression: {licenses}
License-File: LICENSE
License-File: NOTICE
Classifier: Framework :: Pytest
Classifier: Typing :: Typed
"""
WHEEL = "Wheel-Version: 1.0\nGenerator: seedlog\nRoot-Is-Purelib: true\nTag: {tag}\n"
ENTRY_POINTS = "[pytest11]\nseedlog = seedlog.plugin\n"


def build_wheel(wheel_directory: str, config_settings: object = None, metadata_directory: object = None) -> str:
    """Builds the checkout, writes the portable wheel, and returns the wheel's file name."""
    return _write_wheel(_build_checkout(), CHECKOUT, Path(wheel_directory))


def build_sdist(sdist_directory: str, config_settings: object = None) -> str:
    """Always fails, because the Java sources are outside this folder."""
    sys.exit("pytest-seedlog has no source distribution; build a wheel instead.")


def _build_checkout() -> dict[str, Path]:
    """Returns the bundle's files by their paths in the bundle, which has the layout of the release archive."""
    launcher = CHECKOUT / "bin" / "seedlog"
    if not launcher.is_file():
        sys.exit('The Java sources are missing. Run: pip install "git+file://CHECKOUT#subdirectory=sim/python"')
    if os.name != "posix":
        sys.exit("Run `ci/packaging/test-packages python` in WSL, and install the wheel in target/packages/portable.")
    # The launcher checks the prerequisites, builds the jars, and prints its progress.
    build = subprocess.run([launcher, "--version"], env={**os.environ, "SEEDLOG_CDS": "off"}, check=False)
    if build.returncode:
        sys.exit("Failed to build Seedlog's jars; the reason is above.")
    properties = CHECKOUT / "net-real/cli/target/classes/dev/seedlog/cli/version.properties"
    version = properties.read_text().partition("version=")[2].split()[0]
    bundle = {f"bin/lib/{file.name}": file for file in CHECKOUT.glob("bin/lib/*.options")}
    for module, artifact, folder in (("net-real/cli", "seedlog-cli", "lib"), ("sim/cli", "seedlog-sim-cli", "lib/sim")):
        target = CHECKOUT / module / "target"
        for jar in (target / f"{artifact}-{version}.jar", *target.glob("lib/*.jar")):
            if f"lib/{jar.name}" not in bundle:
                bundle[f"{folder}/{jar.name}"] = jar
    return bundle


def _write_wheel(bundle: dict[str, Path], license_folder: Path, output_folder: Path) -> str:
    main_jar = next(file for name, file in bundle.items() if name.startswith("lib/seedlog-cli-"))
    version = _python_version(main_jar.stem.removeprefix("seedlog-cli-"))
    has_runtime = "java/bin/java" in bundle
    tag = "py3-none-manylinux_2_17_x86_64" if has_runtime else "py3-none-any"
    licenses = f"{LICENSES} AND {RUNTIME_LICENSE}" if has_runtime else LICENSES
    info = f"pytest_seedlog-{version}.dist-info"
    files = {
        **{f"seedlog/{file.name}": file for file in (*PROJECT.glob("seedlog/*.py"), PROJECT / "seedlog/py.typed")},
        **{f"seedlog/bundle/{name}": file for name, file in bundle.items()},
        **{f"{info}/licenses/{name}": license_folder / name for name in ("LICENSE", "NOTICE")},
    }
    generated = {
        f"{info}/METADATA": METADATA.format(version=version, licenses=licenses),
        f"{info}/WHEEL": WHEEL.format(tag=tag),
        f"{info}/entry_points.txt": ENTRY_POINTS,
    }
    path = output_folder / f"pytest_seedlog-{version}-{tag}.whl"
    with zipfile.ZipFile(path, "w") as wheel:
        record = [
            _add(wheel, name, file.read_bytes(), is_executable=os.access(file, os.X_OK))
            for name, file in sorted(files.items())
        ]
        record += [_add(wheel, name, text.encode()) for name, text in generated.items()]
        _add(wheel, f"{info}/RECORD", "".join([*record, f"{info}/RECORD,,\n"]).encode())
    return path.name


def _python_version(maven_version: str) -> str:
    """Converts 0.1.0-SNAPSHOT to 0.1.0.dev0, and 0.1.0-RC.1 to 0.1.0rc1, as PEP 440 spells them."""
    release, _, qualifier = maven_version.lower().partition("-")
    if qualifier == "snapshot":
        return f"{release}.dev0"
    return release + qualifier.replace(".", "").replace("alpha", "a").replace("beta", "b")


def _add(wheel: zipfile.ZipFile, name: str, content: bytes, is_executable: bool = False) -> str:
    """Adds a file, and returns its line for the wheel's RECORD."""
    entry = zipfile.ZipInfo(name)
    entry.external_attr = (0o100755 if is_executable else 0o100644) << 16
    wheel.writestr(entry, content, zipfile.ZIP_DEFLATED)
    digest = base64.urlsafe_b64encode(hashlib.sha256(content).digest()).decode().rstrip("=")
    return f"{name},sha256={digest},{len(content)}\n"


def _main(bundle: Path, output_folder: Path) -> None:
    files = {file.relative_to(bundle).as_posix(): file for file in bundle.rglob("*") if file.is_file()}
    _write_wheel(files, PROJECT, output_folder)


if __name__ == "__main__":
    _main(Path(sys.argv[1]), Path(sys.argv[2]))
