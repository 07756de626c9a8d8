#!/bin/sh
# Install firewalld and ufw, both switched off; a test switches one on. tools/containers keeps the result as the image `firewalls`.
set -eu
export DEBIAN_FRONTEND=noninteractive
apt-get update
apt-get install --yes --no-install-recommends firewalld ufw
apt-get clean
find /var/lib/apt/lists -type f -delete
systemctl disable firewalld.service
# With iptables, firewalld empties its tables at every start, and with them the rules of Docker's name service.
cat >/etc/systemd/system/firewalld.service <<'UNIT'
[Unit]
Description=firewalld in a container
After=dbus.service

[Service]
Type=dbus
BusName=org.fedoraproject.FirewallD1
ExecStart=/usr/sbin/firewalld --nofork --nopid
InaccessiblePaths=/usr/sbin/xtables-nft-multi /usr/sbin/xtables-legacy-multi

[Install]
WantedBy=multi-user.target
UNIT
