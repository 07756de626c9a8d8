#!/bin/sh
# Make a test host as unfriendly as a company's. tools/containers runs this once, and keeps the result as an image.
set -eu
export DEBIAN_FRONTEND=noninteractive
apt-get update
apt-get install --yes --no-install-recommends needrestart
apt-get clean
find /var/lib/apt/lists -type f -delete

# As on Ubuntu since 24.04: after an update, restart what uses a replaced library, without asking.
cat >/etc/needrestart/conf.d/automatic.conf <<'PERL'
$nrconf{restart} = 'a';
PERL
# shellcheck disable=SC2016 # these are fields of dpkg-query
dpkg-query --show --showformat='${Package}\n' 'openjdk-*-jre-headless' | xargs dpkg-query --show --showformat='${db:Status-Abbrev}${Package}\n' |
  sed -n 's/^ii //p' | xargs apt-mark hold procps
echo 'Defaults umask=0077' >/etc/sudoers.d/umask
chmod 0440 /etc/sudoers.d/umask

# As unattended-upgrades on a new machine: where /run/dpkg-busy exists, the next update of the package lists is followed by a held lock.
cat >/usr/local/sbin/dpkg-busy <<'PYTHON'
#!/usr/bin/python3
import fcntl, os, time

if os.path.exists("/run/dpkg-busy"):
    os.rename("/run/dpkg-busy", "/run/dpkg-was-busy")
    held, told = os.pipe()
    if not os.fork():
        os.setsid()
        lock = open("/var/lib/dpkg/lock-frontend", "w")
        fcntl.lockf(lock, fcntl.LOCK_EX)
        os.closerange(0, lock.fileno())
        os.closerange(lock.fileno() + 1, 256)
        time.sleep(25)
    else:
        os.close(told)
        os.read(held, 1)
PYTHON
chmod 0755 /usr/local/sbin/dpkg-busy
echo 'APT::Update::Post-Invoke { "/usr/local/sbin/dpkg-busy"; };' >/etc/apt/apt.conf.d/90dpkg-busy
