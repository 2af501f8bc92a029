#!/usr/bin/env bash
# Tests SASL/GSSAPI against an MIT KDC. KerberosCheck.java has the scenario. The logs stay in target/kerberos.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/cluster.sh
source ci/lib/cluster.sh
# shellcheck source=ci/lib/checks.sh
source ci/lib/checks.sh

need_kerberos
need kcat kcat
compgen -G '/usr/lib/*/sasl2/libgssapiv2.so' >/dev/null || need libgssapiv2 libsasl2-modules-gssapi-mit

work=$PWD/target/kerberos
export KAFKA_HEAP_OPTS=-Xmx256m SEEDLOG_OPTS=-XX:TieredStopAtLevel=1
export KRB5_CONFIG=$work/krb5.conf KRB5_KDC_PROFILE=$work/krb5.conf KRB5CCNAME=FILE:$work/tickets
export KAFKA_OPTS=-Djava.security.krb5.conf=$KRB5_CONFIG
bin/seedlog version
rm -rf "$work"
exec_cluster_check KerberosCheck "$work"
