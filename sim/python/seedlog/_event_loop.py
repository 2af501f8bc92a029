"""Keeps blocking calls off an asyncio or Trio event loop. AnyIO runs on one of these two."""

from __future__ import annotations

import sys
import threading
from concurrent.futures import CancelledError, ThreadPoolExecutor
from typing import Callable, TypeVar

__tracebackhide__ = True

_T = TypeVar("_T")

# In a thread of `run_in_thread`, `abandoned` is an event that is set when the caller no longer waits.
_thread = threading.local()


def _is_in(library: str, probe: Callable[..., object]) -> bool:
    """Avoids importing the library, which a program without an event loop does not need."""
    try:
        return library in sys.modules and probe(sys.modules[library]) is not None
    except RuntimeError:
        return False


def _is_in_trio() -> bool:
    return _is_in("trio", lambda trio: trio.lowlevel.current_task())


def is_running() -> bool:
    """Whether this thread is running an event loop."""
    return _is_in_trio() or _is_in("asyncio", lambda asyncio: asyncio.get_running_loop())


def check_cancelled() -> None:
    """Ends a wait whose awaiting task was cancelled, so that the wait does not continue into the next test."""
    if hasattr(_thread, "abandoned") and _thread.abandoned.is_set():
        raise CancelledError


async def run_in_thread(call: Callable[[], _T]) -> _T:
    abandoned = threading.Event()

    def run() -> _T:
        _thread.abandoned = abandoned
        try:
            return call()
        finally:
            del _thread.abandoned

    # Long waits would fill asyncio's default executor, which the application needs to resolve host names.
    executor = ThreadPoolExecutor(1, "seedlog")
    try:
        if _is_in_trio():
            return await sys.modules["trio"].to_thread.run_sync(run, abandon_on_cancel=True)
        return await sys.modules["asyncio"].get_running_loop().run_in_executor(executor, run)
    finally:
        abandoned.set()
        executor.shutdown(wait=False)
