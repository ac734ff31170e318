/** What makes a small machine of new namespaces, as a script for `sh`, and becomes its PID 1. */

/** Units that would reach for hardware or clocks, or only take time. */
const masked = [
  "systemd-modules-load.service",
  "systemd-pstore.service",
  "systemd-random-seed.service",
  "systemd-remount-fs.service",
  "systemd-sysctl.service",
  "systemd-timesyncd.service",
  "systemd-tmpfiles-clean.timer",
  "systemd-tmpfiles-setup-dev.service",
  "systemd-tmpfiles-setup.service",
  "systemd-udev-trigger.service",
  "systemd-udevd.service",
  "systemd-update-utmp.service",
  "tmp.mount",
].join(" ");

/**
 * Arguments: a directory of this machine's own, `NAME=VALUE` for the environment of PID 1, and a tree to lay over `/`, or
 * nothing. In the directory, `units` is
 * there and becomes /etc/systemd/system, which a reboot finds again; everything else that is written is in memory.
 *
 * The tree is an overlay on `/`. /dev is its own, because systemd makes sockets and directories in it, and /proc/sys is
 * read-only but for the network's part, because PID 1 raises limits that all namespaces share.
 */
export const bootScript: string = `
set -e
own=$1 mark=$2 over=$3
mount --make-rprivate /
mkdir -p "$own/tree"
mount -t tmpfs tree "$own/tree"
cd "$own/tree"
mkdir upper work root
mount -t overlay overlay -o lowerdir=/,upperdir=upper,workdir=work root
cd root
# As links: an overlay takes no two trees of which one lies in the other.
[ -z "$over" ] || cp --archive --symbolic-link --force "$over/." .

mount -t tmpfs -o mode=755 dev dev
mkdir dev/pts dev/shm dev/net
mount -t tmpfs shm dev/shm
for device in null zero full random urandom tty fuse net/tun; do
  [ ! -c /dev/$device ] || cp -a /dev/$device dev/$device
done
mount -t devpts -o newinstance,ptmxmode=666,mode=620,gid=5 devpts dev/pts
ln -s pts/ptmx dev/ptmx
ln -s /proc/self/fd dev/fd
for stream in stdin:0 stdout:1 stderr:2; do ln -s "/proc/self/fd/\${stream#*:}" "dev/\${stream%:*}"; done

mount -t proc proc proc
mount --bind proc/sys proc/sys
mount --bind proc/sys/net proc/sys/net
mount -o remount,bind,ro proc/sys
mount -t sysfs -o ro sysfs sys
mount -t cgroup2 cgroup2 sys/fs/cgroup
mount -t tmpfs -o mode=755 run run
mkdir run/lock
mount -t tmpfs tmp tmp
mount -t tmpfs vartmp var/tmp
# Containers have overlays of their own, which cannot be written to another one.
mkdir -p var/lib/containers
mount -t tmpfs containers var/lib/containers

mount --bind "$own/units" etc/systemd/system
units=etc/systemd/system
printf '[Unit]\\nRequires=basic.target dbus.socket dbus.service\\nAfter=basic.target dbus.socket dbus.service\\n' >$units/testbed.target
ln -sf /lib/systemd/system/dbus.service $units/dbus.service
for unit in ${masked}; do ln -sf /dev/null $units/$unit; done
: >etc/fstab
# They look for hardware and init scripts, at each reload.
mount -t tmpfs generators usr/lib/systemd/system-generators

mkdir -p run/old
pivot_root . run/old
umount -l /run/old
# As on a machine that was booted: units with credentials find none otherwise.
mount --make-rshared /
exec env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin container=testbed "$mark" \\
  /lib/systemd/systemd --system --unit=testbed.target --show-status=no
`;
