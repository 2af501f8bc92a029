"""Reads the test libraries' APIs with japicmp (Java), griffe (Python) and TypeDoc (Node)."""

import json
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

import griffe  # pyright: ignore[reportMissingImports]
from model import Break, Item, Surface


def java_breaks(report: Path) -> Iterator[Break]:
    for java_class in ElementTree.parse(report).iterfind("classes/class"):
        class_name = re.split(r"[.$]", java_class.attrib["fullyQualifiedName"])[-1]
        members = [] if java_class.get("changeStatus") == "REMOVED" else java_class.findall("*/*")
        for element in java_class, *members:
            member = element.get("name", "") if element.tag in ("method", "field") else ""
            names = (class_name, member) if member else (class_name,)
            for change in element.iterfind("compatibilityChanges/compatibilityChange"):
                if "false" in (change.get("binaryCompatible"), change.get("sourceCompatible")):
                    yield Item(f"Java {'.'.join(names)}", names), change.attrib["type"]


def python_breaks(old: Path, new: Path) -> Iterator[Break]:
    packages = [griffe.load("seedlog", search_paths=[checkout / "sim/python"]) for checkout in (old, new)]
    for breakage in griffe.find_breaking_changes(*packages):
        parameter = [breakage.old_value.name] if isinstance(breakage.old_value, griffe.Parameter) else []
        name = breakage.obj.parent.name if breakage.obj.name == "__init__" else breakage.obj.name
        yield Item(" ".join(["Python", breakage.obj.path, *parameter]), (name, *parameter)), breakage.kind.value


def node(folder: Path) -> Surface:
    """Flattens TypeDoc's model. A new optional property or parameter, or a new literal in a union, is an addition."""
    surface: Surface = {}

    def declare(path: str, name: str, declaration: dict[str, Any]) -> None:
        if declaration.get("flags", {}).get("isOptional"):
            surface[Item(f"Node {path} as optional", (name,))] = ""
        surface[Item(f"Node {path}", (name,))] = render(path, name, declaration.get("type"))
        for child in declaration.get("children", []):
            declare(f"{path}.{child['name']}", child["name"], child)
        for overload, signature in enumerate(declaration.get("signatures", [])):
            parameters = signature.get("parameters", [])
            required = sum(not each["flags"].get("isOptional") for each in parameters)
            surface[Item(f"Node {path}({overload or ''}) required arguments", (name,))] = str(required)
            declare(f"{path}({overload or ''})", name, signature)
            for position, parameter in enumerate(parameters, 1):
                declare(f"{path}({overload or ''}).argument{position}", name, parameter)

    def render(path: str, name: str, part: Any) -> str:
        match part:
            case {"type": "reflection", "declaration": declaration}:
                declare(f"{path}{{}}", name, declaration)
                return "{}"
            case {"type": "union", "types": types}:
                literals = [each["value"] for each in types if isinstance(each.get("value"), str)]
                surface.update({Item(f"Node {path} = '{each}'", (name, each)): "" for each in literals})
                others = [each for each in types if not isinstance(each.get("value"), str)]
                return " | ".join(sorted(render(path, name, each) for each in others))
            case {"type": "reference", "name": reference}:
                return f"{reference} {render(path, name, part.get('typeArguments'))}".strip()
            case {"type": "intrinsic", "name": intrinsic}:
                return intrinsic
            case {"type": "literal", "value": value}:
                return json.dumps(value)
            case dict():
                return render(path, name, list(part.values()))
            case list():
                return f"({' '.join(render(path, name, each) for each in part)})"
            case _:
                return "" if part is None else str(part)

    for module in json.loads((folder / "typedoc.json").read_text())["children"]:
        for export in module["children"]:
            declare(f"{module['name']}.{export['name']}", export["name"], export)
    return surface


def packages(checkout: Path) -> Surface:
    """Returns the entry points and the required versions of the npm and Python packages."""
    npm = json.loads((checkout / "sim/node/package.json").read_text())
    metadata = "".join(file.read_text() for file in checkout.glob("sim/python/*.*") if file.suffix in (".py", ".toml"))
    [python] = re.findall(r'requires-python(?: = "|: )([^"\n]+)', metadata, re.IGNORECASE)
    surface = {Item("required version of python", ("python",)): python}
    for name, version in (npm["engines"] | npm["peerDependencies"]).items():
        surface[Item(f"required version of {name}", (name,))] = version
    for path in npm["exports"]:
        module = npm["name"] + path.removeprefix(".")
        surface[Item(f"Node module {module}", (module,))] = ""
    return surface
