#!/usr/bin/env python3
"""Runs the examples of README.md and the guides, or of other documents, each in an empty directory and in one shell.

    ci/docs/check-guides.py [--verbose] [FILE...]

A block marked `sh` is run, and each of its commands must succeed. Each line of a block marked `text` must be in the
output of the block before it; `…` stands for any text, and the number of blanks does not count. A block marked `story`
is checked in the same way, but any number stands for any other, because each change of the code shifts a simulated run.
Other blocks are skipped.
A reader gives `seedlog start` and `seedlog cluster` a terminal of their own. Here they run in the background, until the
next one starts. The examples use their default ports, which must be free.
"""
import contextlib
import os
import re
import signal
import socket
import subprocess
import sys
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
TIMEOUT_S = 600
PORT = 9092
BLOCK = re.compile(r'^ *```(\w*)\n(.*?)^ *```$', re.M | re.S)
SERVER = re.compile(r'^((?:bin/)?seedlog (?:start|cluster)\b[^&#\n]*)(#.*)?$', re.M)
PRELUDE = r'''
set -eE -o pipefail
trap 'echo "status $? of: $BASH_COMMAND"' ERR
serve() {
    local nodes=1
    [[ $2 != cluster ]] || nodes=3
    if [[ -n ${server:-} ]]; then kill "$server"; wait "$server" || true; fi
    : >server.out
    "$@" >>server.out 2>server.err &
    server=$!
    until (($(grep -cE '^ready |is ready at' server.out || true) >= nodes)); do
        kill -0 "$server" || { cat server.out server.err; return 1; }
        sleep 0.1
    done
    cat server.out
}
'''


def examples(document):
    """The commands of each example, with the lines that they must print and the patterns of these."""
    found = []
    for language, text in BLOCK.findall(document.read_text()):
        if language == 'sh':
            found.append((text, []))
        elif language in ('text', 'story'):
            if not found:
                sys.exit(f'{document}: a `{language}` block is expected output, but no `sh` block precedes it')
            found[-1][1].extend((line, pattern_of(line, language)) for line in text.splitlines() if line.strip())
    return found


def run(commands, folder):
    """Runs the examples, and returns the exit status. The output of each is in a file with its number."""
    script = PRELUDE + ''.join(f'exec >{folder}/{number}.out 2>&1\n' + SERVER.sub(r'serve \1', text)
                               for number, text in enumerate(commands))
    for name in ('bin', 'ci', 'specs'):
        (folder / name).symlink_to(ROOT / name)
    (folder / 'examples.sh').write_text(script)
    shell = subprocess.Popen(['bash', 'examples.sh'], cwd=folder, stdin=subprocess.DEVNULL, start_new_session=True,
                             env={'KAFKA_HEAP_OPTS': '-Xms64m -Xmx1g', **os.environ,
                                  'PATH': f"{ROOT / 'bin'}:{os.environ['PATH']}"})
    try:
        return shell.wait(TIMEOUT_S)
    except subprocess.TimeoutExpired:
        return 'timeout'
    finally:
        with contextlib.suppress(ProcessLookupError):
            os.killpg(shell.pid, signal.SIGKILL)


def pattern_of(line, language):
    pattern = '.*'.join(r'\s+'.join(map(re.escape, part.split())) for part in line.split('…'))
    if language == 'story':
        pattern = re.sub(r'\d+(\\\.\d+)?', r'[\\d.]+', pattern)
    return re.compile(rf'^\s*{pattern}\s*$', re.M)


def check(document, verbose):
    """Returns whether the examples of a document work."""
    found = examples(document)
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as name:
        status = run([commands for commands, _ in found], Path(name))
        files = [Path(name, f'{number}.out') for number in range(len(found))]
        outputs = [file.read_text(errors='replace') for file in files if file.exists()]
    works = status == 0
    for number, ((commands, expected), output) in enumerate(zip(found, outputs)):
        problems = [f'not printed: {line}' for line, pattern in expected if not pattern.search(output)]
        if status != 0 and number == len(outputs) - 1:
            problems = [f'ended with {status}']
        if problems or verbose:
            print(re.sub(r'(?m)^(?=.)', '$ ', commands) + output + ''.join(f'FAILED: {each}\n' for each in problems))
        works = works and not problems
    print(f"{'ok' if works else 'FAILED'}: {len(found)} examples of {document.name}", flush=True)
    return works


def main(arguments):
    with socket.socket() as probe:
        if probe.connect_ex(('localhost', PORT)) == 0:
            sys.exit(f'port {PORT} is taken; the examples would change the cluster that listens there')
    named = [Path(each) for each in arguments if each != '--verbose']
    documents = named or [ROOT / 'README.md', *sorted((ROOT / 'specs/guides').glob('*.md'))]
    runnable = [document for document in documents if examples(document)]
    results = [check(document, '--verbose' in arguments) for document in runnable]
    return 0 if all(results) else 1


if __name__ == '__main__':
    sys.exit(main(sys.argv[1:]))
