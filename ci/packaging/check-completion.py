#!/usr/bin/env python3
"""Types into bash and zsh on a terminal, and checks what the tab key makes of each line."""
import os
import pty
import re
import select
import sys
import tempfile

PATIENCE_SECONDS = 120
SHELLS = {
    'bash': (['bash', '--norc', '-i'], 'source <(seedlog completion bash)'),
    'zsh': (['zsh', '-f', '-i'], 'autoload compinit; compinit -u -D; source <(seedlog completion zsh)'),
}
LINES = {
    'clu\t--se\t': 'cluster --secure',
    'topic li\t--js\t': 'topic list --json',
    'start ser\t-o num.parti\t3': 'start server.properties -o num.partitions=3',
    'start --config=ser\t': 'start --config=server.properties',
    'sim --without flush-e\t': 'sim --without flush-error',
}


def read_until(terminal, pattern):
    text = ''
    while not (found := re.search(pattern, text)):
        if not select.select([terminal], [], [], PATIENCE_SECONDS)[0]:
            sys.exit(f'FAILED: no {pattern} in {text!r}')
        text += os.read(terminal, 65536).decode()
    return found


def check(shell, command, load):
    pid, terminal = pty.fork()
    if pid == 0:
        os.execvp(command[0], command)
    # From here on, `seedlog` prints its arguments. The prompt only appears when the shell reads keys one by one.
    os.write(terminal, f'{load}; seedlog() {{ echo "<<$*>>"; }}; PS1=prompt$((6 * 7))\n'.encode())
    read_until(terminal, 'prompt42')
    for keys, expected in LINES.items():
        os.write(terminal, f'seedlog {keys}\n'.encode())
        completed = read_until(terminal, r'(?s)<<(.*)>>.*prompt42').group(1)
        if completed != expected:
            sys.exit(f'FAILED: {shell} completes {keys!r} to {completed!r}, not {expected!r}')
        print(f'ok: {shell} completes {expected}')
    os.close(terminal)
    os.waitpid(pid, 0)


def main():
    launcher = os.path.abspath(os.path.join(os.path.dirname(__file__), '..', '..', 'bin'))
    os.environ.setdefault('KAFKA_HEAP_OPTS', '-Xmx256m')
    os.environ.update(PATH=launcher + os.pathsep + os.environ['PATH'], TERM='xterm', HISTFILE=os.devnull)
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        open('server.properties', 'w').close()
        for shell, (command, load) in SHELLS.items():
            check(shell, command, load)


main()
