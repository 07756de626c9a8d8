#!/bin/sh
# Make a test host that is a virtual machine with a kernel of its own. tools/containers runs this once, and keeps the result as an image.
# The container runs only qemu and a time server, and forwards its ports to the guest. tests/lab/machine.py switches the power.
set -eu
export DEBIAN_FRONTEND=noninteractive
add_packages() { apt-get install --yes --no-install-recommends "$@" && apt-get clean; }

# The guest is a copy of this system. It reaches no mirror, so it needs the packages of `site` beforehand.
apt-get update
add_packages linux-image-cloud-amd64 initramfs-tools chrony socat e2fsprogs xfsprogs mtail
systemctl disable mtail.service
mkdir -p /machine/root
tar --create --one-file-system --directory=/ --exclude=./machine --exclude=./.dockerenv . | tar --extract --directory=/machine/root
cd /machine/root
: >etc/resolv.conf

# With nofail the machine also boots without its data disk, as cloud machines do.
mkdir var/lib/kafka
cat >etc/fstab <<'FSTAB'
/dev/vda / ext4 defaults 0 1
/dev/disk/by-id/virtio-data /var/lib/kafka xfs nofail,x-systemd.makefs,x-systemd.device-timeout=120,x-systemd.mount-timeout=600 0 0
FSTAB
cat >etc/systemd/network/ethernet.network <<'NETWORK'
[Match]
Type=ether

[Network]
Address=10.0.2.15/24
Gateway=10.0.2.2
LinkLocalAddressing=no
NETWORK

# A restricted network of qemu carries no UDP, so the guest's questions to the time server travel over TCP.
cat >etc/chrony/chrony.conf <<'CHRONY'
server 127.0.0.1 port 1123 iburst minpoll 4 maxpoll 4
makestep 1 -1
rtcsync
CHRONY
cat >etc/systemd/system/time-relay.service <<'UNIT'
[Service]
ExecStart=/usr/bin/socat -T 5 UDP4-LISTEN:1123,bind=127.0.0.1,fork TCP4:10.0.2.100:123

[Install]
WantedBy=multi-user.target
UNIT
systemctl --root=. enable systemd-networkd.service time-relay.service
systemctl --root=. disable boot-id.service

# The rest is for the container.
add_packages qemu-system-x86
systemctl mask ssh.service ssh.socket chrony.service

# With -x, chronyd leaves the clock alone. The container also lacks the capability to set it.
cat >/etc/systemd/system/time-server.service <<'UNIT'
[Service]
ExecStart=/usr/sbin/chronyd -n -x "local stratum 8" "bindaddress 127.0.0.1" "allow 127.0.0.1" "cmdport 0" -4

[Install]
WantedBy=multi-user.target
UNIT
cat >/etc/systemd/system/machine.service <<'UNIT'
[Service]
WorkingDirectory=/machine
ExecStart=/machine/boot
# Stopping this unit is a power cut.
KillSignal=SIGKILL
SuccessExitStatus=SIGKILL

[Install]
WantedBy=multi-user.target
UNIT
cat >/machine/boot <<'SCRIPT'
#!/bin/sh
set -eu
if [ ! -e root.img ]; then
  until [ -s /home/ops/.ssh/authorized_keys ]; do sleep 1; done
  cp -a /home/ops/.ssh root/home/ops
  cp /etc/hostname root/etc
  printf '127.0.0.1 localhost\n127.0.1.1 %s\n' "$(cat /etc/hostname)" >root/etc/hosts
  truncate --size=16G data.img
  mkfs.ext4 -q -F -d root root.part 20G
  mv root.part root.img
fi
# The guest reaches only the time server. The forwarded ports are those of ssh, mtail, Kafka, node_exporter and the JMX exporter.
network='user,model=virtio-net-pci,restrict=on,ipv6=off,guestfwd=tcp:10.0.2.100:123-cmd:socat -T 5 - UDP4:127.0.0.1:123'
for port in 22 3903 9094 9095 9096 9100 9404; do network=$network,hostfwd=tcp::$port-:$port; done
set -- -drive file=root.img,format=raw,if=none,id=root -device virtio-blk-pci,drive=root
if [ ! -e unplugged ]; then
  set -- "$@" -drive file=data.img,format=raw,if=none,id=data -device virtio-blk-pci,drive=data,serial=data
fi
exec qemu-system-x86_64 -accel tcg,thread=multi -cpu Westmere -smp 2 -m 2048 -nodefaults -display none -serial file:console.log \
  -kernel root/vmlinuz -initrd root/initrd.img -append 'root=/dev/vda console=ttyS0' -device virtio-rng-pci -nic "$network" "$@"
SCRIPT
chmod 0755 /machine/boot
systemctl enable time-server.service machine.service
