"""Runs the application under test as a child process."""

from __future__ import annotations

import os
import signal
import subprocess
import threading
import time
from contextlib import contextmanager, suppress
from typing import IO, TYPE_CHECKING, Any, Iterator, Mapping, cast

from . import _event_loop
from ._arguments import Duration, seconds
from ._output import Output

if TYPE_CHECKING:
    from ._cluster import Cluster, Rule

__tracebackhide__ = True

# Kills a process group when standard input closes, which also happens if the test runner gets SIGKILL.
_WATCHDOG = 'read -r _; kill -s KILL -- "-$0" 2>/dev/null'
_POLL_SECONDS = 0.01


class Process:
    """An application process and its children. Its output appears in the report. Actions return the process.

    The test fails if the process exits by itself with a non-zero status, unless `wait` has returned that status.
    """

    def __init__(self, cluster: Cluster, name: str, command: Any, env: Mapping[str, str], cwd: Any) -> None:
        self.name = name
        self._cluster = cluster
        self._command, self._env, self._cwd = command, env, cwd
        self._child: subprocess.Popen[bytes] | None = None
        self._held: Rule | None = None
        self._is_paused = False
        # Concurrent awaited calls check the process from several threads.
        self._lock = threading.RLock()
        # Set during `stop` and `wait`, so that a concurrent call does not report the exit as a crash.
        self._is_exit_expected = False

    def _note(self, line: str, **fields: Any) -> None:
        self._cluster._api.call("/report/add", source=self.name, lines=[line], important=True, **fields)

    def _flush_output(self) -> None:
        if self._child:
            self._output.flush()

    def _require_child(self) -> subprocess.Popen[bytes]:
        if self._child is None:
            raise ValueError(f"{self.name} is not running; start it first")
        return self._child

    def _signal(self, number: int) -> None:
        self._check()
        with suppress(ProcessLookupError):
            os.killpg(self._require_child().pid, number)

    def _check(self) -> None:
        with self._lock:
            if self._child and not self._is_exit_expected and self._child.poll():
                headline = f"{self.name} exited with status {self.wait()}."
                raise AssertionError("\n".join([headline, *self._output.summary()]))

    def _end(self) -> None:
        with self._lock:
            if self._child:
                self._watchdog.communicate(b"\n")
                self._child.wait()
                self._output.close()
                self._child = None

    @contextmanager
    def _expecting_exit(self) -> Iterator[None]:
        self._is_exit_expected = True
        try:
            yield
        finally:
            self._is_exit_expected = False

    def _release(self) -> None:
        if self._held:
            self._held.release()
            self._held = None

    def start(self) -> Process:
        """Starts the process, unless it is running."""
        self._check()
        if self._child and self._child.poll() is None:
            return self
        self._end()
        start_us = time.time_ns() // 1000
        child = subprocess.Popen(
            self._command,
            env=self._env,
            cwd=self._cwd,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            start_new_session=True,
        )
        self._watchdog = subprocess.Popen(
            ["sh", "-c", _WATCHDOG, str(child.pid)], stdin=subprocess.PIPE, start_new_session=True
        )
        self._is_paused = False
        self._output = Output(self._cluster._api, self.name, cast(IO[bytes], child.stdout))
        self._child = child
        self._note("started", times_us=[start_us])
        return self

    def run_until(self, api: str, *, timeout: Duration = 60, **selectors: Any) -> Process:
        """Starts or resumes the process, waits for a request, and holds that request. Call `kill` or `pause` next.

        The arguments select the request as in `Cluster.fault`. With several clients, select by `client_id`.
        """
        if selectors.keys() <= {"skip"} and any(each._child for each in self._cluster._processes if each is not self):
            raise ValueError("another process could send this request; add a selector such as client_id")
        rule = self._cluster.fault(api, action="hold", **selectors)
        if self._child:
            self.resume()
        self.start()._held = rule
        rule.wait(timeout=timeout)
        return self

    def kill(self) -> Process:
        """Sends SIGKILL, and discards the held request."""
        with self._lock:
            self._signal(signal.SIGKILL)
            # This reads the remaining output, which precedes the kill in the report.
            self._end()
        self._note("killed")
        if self._held:
            self._held.discard()
            self._held = None
        return self

    def pause(self) -> Process:
        """Sends SIGSTOP. The held request stays held until `resume`."""
        self._signal(signal.SIGSTOP)
        self._note("paused")
        self._is_paused = True
        return self

    def resume(self) -> Process:
        """Sends SIGCONT, and releases the held request."""
        if self._is_paused:
            self._note("resumed")
            self._signal(signal.SIGCONT)
            self._is_paused = False
        self._release()
        return self

    def stop(self, *, timeout: Duration = 60) -> int:
        """Sends SIGTERM, releases the held request, and returns the exit status."""
        self._check()
        with self._expecting_exit():
            self._require_child()
            self._note("gets SIGTERM")
            self._signal(signal.SIGTERM)
            with suppress(ProcessLookupError):
                os.killpg(self._require_child().pid, signal.SIGCONT)
            self._release()
            return self.wait(timeout=timeout)

    def wait(self, *, timeout: Duration = 60) -> int:
        """Waits until the process exits, and returns its status, or the negated number of the fatal signal."""
        child, limit = self._require_child(), seconds("timeout", timeout)
        deadline = time.monotonic() + limit
        with self._expecting_exit():
            while (status := child.poll()) is None:
                if time.monotonic() >= deadline:
                    raise AssertionError(f"{self.name} is still running after {limit} s.")
                time.sleep(_POLL_SECONDS)
                _event_loop.check_cancelled()
            self._end()
        self._note(f"exited with status {status}")
        return status
