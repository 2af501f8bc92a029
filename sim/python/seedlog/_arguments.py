"""Converts durations, environment values and Kafka errors from the forms that Python users have at hand."""

from __future__ import annotations

import os
from datetime import timedelta
from numbers import Number, Real
from typing import Any, Union

__tracebackhide__ = True

Duration = Union[float, timedelta]


def seconds(name: str, duration: Duration) -> float:
    if isinstance(duration, timedelta):
        duration = duration.total_seconds()
    if not isinstance(duration, Real):
        raise TypeError(f"{name} must be a number of seconds or a timedelta, not {duration!r}")
    if duration < 0:
        raise ValueError(f"{name} must not be negative")
    return duration


def milliseconds(name: str, duration: Duration | None) -> int | None:
    return None if duration is None else round(seconds(name, duration) * 1000)


def environment_value(name: str, value: Any) -> str:
    if isinstance(value, (str, bytes, os.PathLike)):
        return os.fsdecode(value)
    if isinstance(value, bool):
        return str(value).lower()
    if isinstance(value, Number):
        return str(value)
    raise TypeError(f"the environment variable {name} must be a string, number, boolean or path, not {value!r}")


def error_name(error: Any) -> str | None:
    """Accepts a name, a code such as confluent-kafka's constants, or an exception of aiokafka or kafka-python."""
    if error is None or isinstance(error, str):
        return error
    code = error.code() if callable(getattr(error, "code", None)) else getattr(error, "errno", error)
    if not isinstance(code, int):
        raise TypeError(f'{error!r} is not an error that a broker returns; use a name such as "NOT_ENOUGH_REPLICAS"')
    return str(int(code))
