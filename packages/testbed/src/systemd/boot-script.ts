/**
 * The shell script that sets up a small machine in new namespaces, and then executes systemd as its
 * PID 1.
 */

/** Units that would touch the host's hardware or clock, or only slow down the boot. */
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
 * Arguments: the machine's directory on the host, a `NAME=VALUE` pair for the environment of PID 1,
 * the tree of its root directory, an optional tree of extra files, and any directories to share.
 * The machine's directory must contain `units` and `state`, which are mounted as
 * /etc/systemd/system and /var/lib/engenho, and survive a reboot. All other writes go to memory.
 *
 * The root is an overlay on that tree. /dev is separate, because systemd creates sockets and
 * directories in it. /proc/sys is read-only except for its network settings, because PID 1 raises
 * limits that all namespaces share.
 */
export const bootScript: string = `
set -e
own=$1 mark=$2 base=$3 over=$4
mount --make-rprivate /
mkdir -p "$own/tree"
mount -t tmpfs tree "$own/tree"
cd "$own/tree"
mkdir upper work root
mount -t overlay overlay -o lowerdir="$base",upperdir=upper,workdir=work root
cd root
# Link the extra files, because one lower directory of an overlay cannot be inside another.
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
# Containers use overlays, whose upper directory cannot be on another overlay.
mkdir -p var/lib/containers
mount -t tmpfs containers var/lib/containers

shift 4
for shared in "$@"; do
  mkdir -p ".$shared"
  mount --bind -o ro "$shared" ".$shared"
done

mkdir -p var/lib/engenho
mount --bind "$own/state" var/lib/engenho
mount --bind "$own/units" etc/systemd/system
units=etc/systemd/system
printf '[Unit]\\nRequires=basic.target dbus.socket dbus.service\\nAfter=basic.target dbus.socket dbus.service\\n' >$units/testbed.target
ln -sf /lib/systemd/system/dbus.service $units/dbus.service
for unit in ${masked}; do ln -sf /dev/null $units/$unit; done
: >etc/fstab
# Hide the generators, which scan for hardware and init scripts at every reload.
mount -t tmpfs generators usr/lib/systemd/system-generators

mkdir -p run/old
pivot_root . run/old
umount -l /run/old
# Mounts are shared after a normal boot, and units cannot see their credentials otherwise.
mount --make-rshared /
exec env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin container=testbed "$mark" \\
  /lib/systemd/systemd --system --unit=testbed.target --show-status=no
`;
