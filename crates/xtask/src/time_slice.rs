//! Asks Linux to switch less often between the programs of the tests.
//!
//! More of them are ready to run than there are cores, so that no core is ever idle. After every
//! switch a program finds the caches of its core filled by another one. With longer turns the
//! compiler, the laws and the browser each take about a tenth less processor time.

use std::io;

/// How long a thread may keep its core. Linux's own choice is a few milliseconds. With much more,
/// tests that run in real time would be kept waiting.
const SLICE_NS: u64 = 20_000_000;

/// Lengthens the turns of this thread, and of the threads and programs that it starts from now on.
/// It needs no privilege, and leaves the priority as it is. Before Linux 6.12 it has no effect.
#[expect(unsafe_code, reason = "neither the standard library nor nix has this system call")]
pub(crate) fn lengthen() -> io::Result<()> {
    let attributes = libc::sched_attr { sched_runtime: SLICE_NS, ..attributes()? };
    // SAFETY: the kernel only reads the structure, whose size it has written into it.
    succeeded(unsafe { libc::syscall(libc::SYS_sched_setattr, 0, &raw const attributes, 0) })
}

/// How this thread is scheduled.
#[expect(unsafe_code, reason = "neither the standard library nor nix has this system call")]
fn attributes() -> io::Result<libc::sched_attr> {
    // SAFETY: the structure has only integers, and the kernel writes no more than its size.
    unsafe {
        let mut attributes: libc::sched_attr = std::mem::zeroed();
        let size = size_of_val(&attributes);
        succeeded(libc::syscall(libc::SYS_sched_getattr, 0, &raw mut attributes, size, 0))?;
        Ok(attributes)
    }
}

fn succeeded(result: libc::c_long) -> io::Result<()> {
    if result == 0 { Ok(()) } else { Err(io::Error::last_os_error()) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_later_thread_has_the_long_turns_and_the_same_priority() {
        // A container may forbid the call, and the tests then go without it.
        let Ok(before) = attributes() else { return };
        lengthen().expect("it needs no privilege");
        let later = std::thread::spawn(attributes).join().unwrap().unwrap();
        assert_eq!(later.sched_policy, before.sched_policy);
        assert_eq!(later.sched_nice, before.sched_nice);
        // An older kernel reports no length.
        assert_eq!(later.sched_runtime, if before.sched_runtime == 0 { 0 } else { SLICE_NS });
    }
}
