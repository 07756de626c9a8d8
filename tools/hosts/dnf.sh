#!/bin/sh
# Make Debian 13 look like Rocky Linux 9 to the collection. tools/containers keeps the result as the image `dnf`.
# dnf, rpm, firewalld and Python 3.9 (in /mnt/python) are real. The packages are our own: they have the names and paths of that family,
# and Debian's programs inside. So this shows that the collection's logic works with dnf, and nothing about the real packages.
set -eu
export DEBIAN_FRONTEND=noninteractive
apt-get update
apt-get install --yes --no-install-recommends dnf rpm createrepo-c firewalld stunnel4 rsyslog rsyslog-elasticsearch mtail
apt-get clean
find /var/lib/apt/lists -type f -delete

work=$(mktemp -d)
mkdir -p /srv/packages /etc/yum.repos.d /etc/dnf/vars

# NAME [PROVIDED NAME]: pack what is in $work/NAME.
pack() {
  mkdir -p "$work/$1"
  {
    printf 'Name: %s\nVersion: 1\nRelease: 1\nSummary: Stand-in\nLicense: none\nAutoReqProv: no\n' "$1"
    [ -z "${2:-}" ] || echo "Provides: $2"
    printf '%%description\n%%install\ncp -a %s/. %%{buildroot}\n%%files\n' "$work/$1"
    find "$work/$1" ! -type d -printf '/%P\n'
  } >"$work/$1.spec"
  rpmbuild -bb --quiet --define "_topdir $work/build" --define '_rpmdir /srv/packages' --define '__os_install_post %{nil}' \
    --define 'debug_package %{nil}' --define '_build_id_links none' "$work/$1.spec"
}

# NAME FILE [PATH]: move a file of Debian into a package, so that the host lacks it until that is installed.
take() {
  install -D "$2" "$work/$1${3:-$2}"
  rm "$2"
}

mkdir -p "$work/java-21-openjdk-headless/usr/lib/jvm"
mv /usr/lib/jvm/java-21-openjdk-* /usr/lib/java-21
rm -rf /usr/lib/jvm /usr/bin/java
ln -s ../java-21 "$work/java-21-openjdk-headless/usr/lib/jvm/jre-21-openjdk"
rm -f /usr/bin/stunnel
take stunnel /usr/bin/stunnel4 /usr/bin/stunnel
take rsyslog /usr/sbin/rsyslogd
take rsyslog-elasticsearch "$(find /usr/lib -name omelasticsearch.so)"
take curl-minimal /usr/bin/curl
# No repository of that family has mtail; this is one that a company has packed.
take site-mtail /usr/bin/mtail /opt/site/mtail
for name in java-21-openjdk-headless stunnel rsyslog rsyslog-elasticsearch curl-minimal site-mtail ca-certificates procps-ng openssl \
  cyrus-sasl-lib policycoreutils-python-utils; do
  pack "$name"
done
pack zlib-ng-compat zlib
createrepo_c --quiet /srv/packages
printf '[stand-in]\nname=Stand-in\nbaseurl=file:///srv/packages\ngpgcheck=0\n' >/etc/yum.repos.d/stand-in.repo
echo 9 >/etc/dnf/vars/releasever
rpm --initdb
rpm --install /srv/packages/*/curl-minimal-*.rpm /srv/packages/*/ca-certificates-*.rpm
rm -rf "$work"

# What Debian's packages have set up, and those of that family do not.
systemctl disable rsyslog.service mtail.service stunnel.target firewalld.service
rm -f /etc/init.d/stunnel4 /etc/init.d/mtail /usr/lib/sysusers.d/stunnel* /usr/lib/sysusers.d/mtail* /usr/lib/tmpfiles.d/stunnel*
userdel stunnel4
userdel mtail
sed -i 's#secure_path=.*#secure_path=/sbin:/bin:/usr/sbin:/usr/bin#' /etc/sudoers
rm /etc/os-release
printf 'ID="rocky"\nID_LIKE="rhel centos fedora"\nVERSION_ID="9.6"\nPRETTY_NAME="Stand-in for Rocky Linux 9.6"\n' >/etc/os-release

# dnf and firewalld keep Debian's Python. Ansible's dnf module finds it as platform-python.
debian=$(readlink -f /usr/bin/python3)
sed -i --follow-symlinks "1s#/usr/bin/python3\\b#$debian#" /usr/bin/dnf /usr/bin/firewall-cmd /usr/sbin/firewalld
ln -s "$debian" /usr/libexec/platform-python
cp -a /mnt/python /usr/lib/python-3.9
ln -sf /usr/lib/python-3.9/bin/python3.9 /usr/bin/python3
rm /usr/bin/apt* /usr/bin/dpkg*
