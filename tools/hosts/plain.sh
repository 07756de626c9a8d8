#!/bin/sh
# Make a distribution's own image a host that Ansible reaches over ssh, as an ordinary user with sudo. tools/containers keeps the result.
set -eu
if command -v dnf >/dev/null; then
  dnf install --assumeyes systemd openssh-server sudo python3 iproute shadow-utils tar gzip
  systemctl enable sshd.service
else
  export DEBIAN_FRONTEND=noninteractive
  apt-get update
  apt-get install --yes --no-install-recommends systemd systemd-sysv dbus libpam-systemd openssh-server sudo python3 python3-apt iproute2
  mkdir -p /usr/share/man/man1 # for Java's package
  systemctl enable ssh.service
fi
useradd --create-home --shell /bin/bash ops
echo 'ops ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/ops
chmod 0440 /etc/sudoers.d/ops
# Ubuntu's AppArmor profile unix-chkpwd also applies in a container, and keeps PAM from reading a shadow file of mode 000.
chmod u+r /etc/shadow
systemctl mask getty.target
: >/etc/machine-id
