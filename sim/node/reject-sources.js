'use strict';
// npm runs this script when it installs the sources instead of a built package, which would give a package without jars.

console.error(`seedlog-test cannot be installed from a Git URL or a source folder. Build the package, and install the file:

  CHECKOUT/ci/packaging/test-packages node
  npm install --save-dev CHECKOUT/target/packages/portable/seedlog-test-*.tgz

CHECKOUT is the path of a Seedlog clone. The build needs JDK 25 or newer.`);
process.exitCode = 1;
