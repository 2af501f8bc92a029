"""Translates the cluster's addresses and security into the settings of each client library."""

from __future__ import annotations

import ssl
from typing import Any, Mapping

__tracebackhide__ = True

_MECHANISMS = ("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512")


def _sasl(security: Mapping[str, Any], user: str | None, mechanism: str | None) -> tuple[str, ...]:
    """Returns the mechanism, user name and password, or nothing for a cluster without SASL."""
    passwords = security.get("passwords")
    if not passwords:
        if user or mechanism:
            raise ValueError('a user or mechanism needs the cluster option security="SASL_SSL" or "SASL_PLAINTEXT"')
        return ()
    user, mechanism = user or "test", (mechanism or "PLAIN").upper()
    if user not in passwords:
        raise ValueError(f"user must be one of {', '.join(passwords)}, not {user!r}")
    if mechanism not in _MECHANISMS:
        raise ValueError(f"mechanism must be one of {', '.join(_MECHANISMS)}, not {mechanism!r}")
    return mechanism, user, passwords[user]


def librdkafka(cluster: Mapping[str, Any], user: str | None, mechanism: str | None) -> dict[str, Any]:
    security = cluster["security"]
    settings = {"bootstrap.servers": cluster["bootstrap_servers"], "security.protocol": security["protocol"]}
    settings.update(zip(("sasl.mechanism", "sasl.username", "sasl.password"), _sasl(security, user, mechanism)))
    if "ca_file" in security:
        settings["ssl.ca.location"] = security["ca_file"]
    return settings


def aiokafka(cluster: Mapping[str, Any], user: str | None, mechanism: str | None) -> dict[str, Any]:
    security = cluster["security"]
    settings = {"bootstrap_servers": cluster["bootstrap_servers"].split(","), "security_protocol": security["protocol"]}
    names = ("sasl_mechanism", "sasl_plain_username", "sasl_plain_password")
    settings.update(zip(names, _sasl(security, user, mechanism)))
    if "ca_pem" in security:
        settings["ssl_context"] = ssl.create_default_context(cadata=security["ca_pem"])
    return settings
