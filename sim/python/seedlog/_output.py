"""Forwards an application's output to the report. The Node package's lib/output.js follows the same rules."""

from __future__ import annotations

import re
import threading
import time
from collections import deque
from contextlib import suppress
from typing import IO

from ._api import Api
from ._errors import SeedlogError

_MAX_READ_BYTES = 65536
# The cluster shortens a line to 2,000 characters, and marks the omission.
_MAX_LINE_LENGTH = 2001
_MAX_BUFFERED_LINES = 10_000
_MAX_BATCH_LINES = 500
_LAST_LINES = 20
_SEND_INTERVAL_SECONDS = 0.05
_ERROR = re.compile(r"[\w.$]*(Error|Exception)\b|panic:")
_STACK_FRAME = re.compile(r"\s+at ")


class Output:
    """The output of one run of a process.

    One thread reads the lines and stamps them with the time, and another thread sends them. The buffer in between drops
    its oldest lines when it is full, so a slow cluster never slows the application.
    """

    def __init__(self, api: Api, source: str, stream: IO[bytes]) -> None:
        self._api, self._source = api, source
        self._buffer: deque[tuple[int, str]] = deque(maxlen=_MAX_BUFFERED_LINES)
        self._dropped = 0
        self._last_lines: deque[str] = deque(maxlen=_LAST_LINES)
        self._line_count = 0
        # The last line that looks like the start of an exception.
        self._last_error: str | None = None
        # Guards the fields above. `_send_lock` keeps the batches in order, and is never taken by the reader.
        self._lock, self._send_lock = threading.Lock(), threading.Lock()
        self._closed = threading.Event()
        self._reader = threading.Thread(target=self._read, args=[stream], daemon=True)
        self._reader.start()
        threading.Thread(target=self._send_periodically, daemon=True).start()

    def _read(self, stream: IO[bytes]) -> None:
        with stream:
            while data := stream.readline(_MAX_READ_BYTES):
                if line := data.decode(errors="replace").rstrip()[:_MAX_LINE_LENGTH]:
                    self._add(line)

    def _add(self, line: str) -> None:
        with self._lock:
            if self._closed.is_set():
                return
            previous = self._last_lines[-1] if self._last_lines else " "
            if _ERROR.match(line):
                self._last_error = line
            elif _STACK_FRAME.match(line) and not previous[0].isspace():
                self._last_error = previous
            self._last_lines.append(line)
            self._line_count += 1
            self._dropped += len(self._buffer) == _MAX_BUFFERED_LINES
            self._buffer.append((time.time_ns() // 1000, line))

    def _send_periodically(self) -> None:
        while not self._closed.wait(_SEND_INTERVAL_SECONDS):
            self.flush()

    def flush(self) -> None:
        """Sends the lines that have been read so far."""
        with self._send_lock, suppress(SeedlogError):
            with self._lock:
                lines, dropped, self._dropped = list(self._buffer), self._dropped, 0
                self._buffer.clear()
            if dropped:
                lines.insert(0, (lines[0][0], f"({dropped} lines were dropped, because the output was too fast)"))
            for start in range(0, len(lines), _MAX_BATCH_LINES):
                times, texts = zip(*lines[start : start + _MAX_BATCH_LINES])
                self._api.call("/report/add", source=self._source, lines=texts, times_us=times)

    def close(self) -> None:
        """Sends the remaining output of a process that has exited. Later lines never reach another test's report."""
        # A child that has left the process group may keep the output open.
        self._reader.join(5)
        with self._lock:
            self._closed.set()
        self.flush()

    def summary(self) -> list[str]:
        """The last lines, preceded by the last error if later output has displaced it."""
        omitted = self._line_count - len(self._last_lines)
        cause = [f"Its last error: {self._last_error}"] if self._last_error not in (None, *self._last_lines) else []
        return [*cause, *([f"({omitted} earlier lines are omitted)"] if omitted else []), *self._last_lines]
