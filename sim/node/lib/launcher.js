'use strict';
// Finds Java, Seedlog's jars and the class cache. The Python package's _launcher.py follows the same rules.

const { spawnSync } = require('node:child_process');
const { createHash } = require('node:crypto');
const fs = require('node:fs');
const { delimiter, dirname, join, resolve } = require('node:path');

const INSTALL_JAVA = 'install a JDK 25 or newer, or set JAVA_HOME to one';
const IS_WINDOWS = process.platform === 'win32';
const STICKY = 0o1000;

const findHome = () => resolve(process.env.SEEDLOG_HOME || join(__dirname, '..', 'bundle'));
const isCheckout = (home) => fs.existsSync(join(home, 'pom.xml'));
const list = (folder, pattern) =>
  fs.readdirSync(folder).filter((name) => pattern.test(name)).sort().map((name) => join(folder, name));

function findJava(home) {
  const javaHome = fs.existsSync(join(home, 'java')) ? join(home, 'java') : process.env.JAVA_HOME;
  const folders = javaHome ? [join(javaHome, 'bin')] : (process.env.PATH ?? '').split(delimiter).filter(Boolean);
  const java = folders.map((folder) => join(folder, IS_WINDOWS ? 'java.exe' : 'java'))
    .find((file) => fs.existsSync(file) && fs.statSync(file).isFile());
  if (!java) throw new Error(`There is no java in ${javaHome || 'the PATH'}; ${INSTALL_JAVA}.`);
  return fs.realpathSync(java);
}

function versionOf(java) {
  const release = join(java, '..', '..', 'release');
  const text = fs.existsSync(release) ? fs.readFileSync(release) : spawnSync(java, ['-version']).stderr;
  const found = /(?:JAVA_VERSION=|version )"(\d[^"]*)"/.exec(text);
  if (!found) throw new Error(`Failed to determine the version of ${java}; ${INSTALL_JAVA}.`);
  return found[1];
}

// Whether only this user and root can write or replace the file. The JVM runs its code without verifying it.
function isTrusted(cache) {
  if (IS_WINDOWS || !fs.existsSync(cache) || !fs.lstatSync(cache).isFile()) return false;
  return [fs.statSync(cache), fs.statSync(dirname(cache))].every((status) => {
    const isSticky = status.isDirectory() && status.mode & STICKY;
    return [0, process.geteuid()].includes(status.uid) && (isSticky || !(status.mode & 0o022));
  });
}

// Describes the package's bundle or a Seedlog release, with the JVM that runs it.
function findInstallation(home) {
  const options = ['jvm.options', 'test-cluster.options'].map((name) => join(home, 'bin', 'lib', name));
  if (!fs.existsSync(options[0])) {
    throw new Error(`${options[0]} does not exist; set SEEDLOG_HOME to a Seedlog release or checkout`);
  }
  const java = findJava(home);
  const version = versionOf(java);
  if (parseInt(version, 10) < 25) throw new Error(`${java} is Java ${version}; ${INSTALL_JAVA}.`);
  const jars = ['lib', 'lib/sim'].flatMap((folder) => list(join(home, folder), /\.jar$/));
  const modules = ['s3', 'plugins'].map((name) => `-Dseedlog.${name}.path=${join(home, 'lib', name)}`);
  const jvm = [java, ...options.map((file) => `@${file}`), ...modules, '-cp', jars.join(delimiter)];
  // The JVM would run the classes of a stale cache, so the name changes with the JVM and the jars.
  const files = [...jars, ...options].map((file) => fs.statSync(file)).map(({ size, mtimeMs }) => [size, mtimeMs]);
  const key = createHash('sha256').update(JSON.stringify([jvm, version, files])).digest('hex').slice(0, 16);
  return { jvm, cache: join(home, 'lib', '.classes', `npm-${key}.jsa`) };
}

function cacheOptions({ cache }) {
  if (process.env.SEEDLOG_CDS === 'off' || !isTrusted(cache)) return [];
  return [`-XX:AOTCache=${cache}`, '-Xlog:aot=off', '-Xlog:cds=off'];
}

// The command line of `seedlog test-cluster`. It never builds a class cache.
function command() {
  const home = findHome();
  if (isCheckout(home)) {
    if (IS_WINDOWS) throw new Error('On Windows, SEEDLOG_HOME must be a Seedlog release, not a checkout.');
    // A checkout's launcher first rebuilds changed sources.
    return [join(home, 'bin', 'seedlog'), 'test-cluster'];
  }
  const installation = findInstallation(home);
  const options = [...cacheOptions(installation), ...(process.env.SEEDLOG_OPTS?.match(/\S+/g) ?? [])];
  return [...installation.jvm, ...options, 'dev.seedlog.sim.cli.SimMain', 'test-cluster'];
}

// Builds the class cache in the installation, replaces any earlier cache, and returns the file.
function buildCache() {
  if (IS_WINDOWS) throw new Error('The class cache is not supported on Windows.');
  if (isCheckout(findHome())) throw new Error('SEEDLOG_HOME is a checkout; run its `bin/seedlog build-cache` instead.');
  const { jvm: [java, ...args], cache } = findInstallation(findHome());
  fs.mkdirSync(dirname(cache), { mode: 0o755, recursive: true });
  const folder = fs.mkdtempSync(`${cache}.`);
  try {
    console.error('Building the class cache, which takes a few seconds.');
    const built = join(folder, 'cache');
    const option = `-XX:AOTCacheOutput=${built}`;
    const run = spawnSync(java, [...args, option, 'dev.seedlog.sim.cli.TestClusterTraining'], { env: {} });
    if (run.status !== 0 || !fs.existsSync(built)) {
      throw new Error(`Failed to build the class cache. ${run.error ?? `${run.stdout}${run.stderr}`.slice(-2_000)}`);
    }
    list(dirname(cache), /^npm-.*\.jsa$/).forEach((earlier) => fs.rmSync(earlier));
    fs.chmodSync(built, 0o644);
    fs.renameSync(built, cache);
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
  if (!isTrusted(cache)) {
    throw new Error(`The class cache will not be used, because other users can write to ${dirname(cache)}.`);
  }
  return cache;
}

module.exports = { buildCache, command };
