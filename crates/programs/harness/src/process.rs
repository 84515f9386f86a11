//! The process of a node, with all that it starts, and its pipes.

use crate::options::Options;
use crate::{launch, program_file};
#[cfg(unix)]
use nix::sys::signal::{Signal, killpg};
use std::io::{self, ErrorKind, Read, Write};
use std::process::{Child, ChildStdin, Command, ExitStatus, Stdio};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc::{Receiver, Sender, SyncSender, channel};
use std::thread;
use std::time::Duration;

/// How many bytes are read from a pipe at once.
const CHUNK_BYTES: usize = 1 << 16;
/// Keeps Ctrl-C from a node, as its own process group does on Unix. Otherwise Windows would end
/// the node before the test can end what the node has started.
#[cfg(windows)]
const NEW_PROCESS_GROUP: u32 = 0x200;

/// Which pipe something was read from.
#[derive(Clone, Copy)]
pub(crate) struct Source {
    pub(crate) node: usize,
    /// How often the node had been started by then.
    pub(crate) start: u32,
    pub(crate) is_stderr: bool,
}

/// What a process has written; nothing at the end of its pipe.
pub(crate) type Chunk = (Source, Vec<u8>);

/// A running program. Dropping it ends its whole process group.
pub(crate) struct Process {
    child: Child,
    has_ended: bool,
    /// Its standard input, if writing there never waits.
    stdin: Option<Arc<ChildStdin>>,
    /// To the thread that writes what the pipe does not take at once.
    input: Sender<Vec<u8>>,
    /// Lines that wait for the next flush.
    batch: Vec<u8>,
    /// Bytes that the thread has been given, and the pipe has not taken.
    unwritten: Arc<AtomicUsize>,
}

impl Process {
    pub(crate) fn start(
        options: &Options,
        source: Source,
        chunks: &SyncSender<Chunk>,
    ) -> Result<Self, String> {
        let mut command = Command::new(program_file::find(&options.program));
        command.args(&options.arguments);
        Self::spawn(command, source, chunks).map_err(|error| {
            let why = launch::explain(&options.program, &error);
            format!("{} cannot be started: {why}", options.program.display())
        })
    }

    fn spawn(mut command: Command, source: Source, chunks: &SyncSender<Chunk>) -> io::Result<Self> {
        #[cfg(unix)]
        std::os::unix::process::CommandExt::process_group(&mut command, 0);
        #[cfg(windows)]
        std::os::windows::process::CommandExt::creation_flags(&mut command, NEW_PROCESS_GROUP);
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut child = command.spawn()?;
        let (stdin, outputs) = (child.stdin.take(), child.stdout.take().zip(child.stderr.take()));
        let (input, batches) = channel();
        let (batch, unwritten) = (Vec::new(), Arc::default());
        let mut process = Self { child, has_ended: false, stdin: None, input, batch, unwritten };
        let (stdin, (stdout, stderr)) = stdin.zip(outputs).ok_or(ErrorKind::BrokenPipe)?;
        let stdin = Arc::new(stdin);
        process.stdin = never_blocks(&stdin).then(|| Arc::clone(&stdin));
        let unwritten = Arc::clone(&process.unwritten);
        thread::Builder::new().spawn(move || write_batches(&stdin, &batches, &unwritten))?;
        read_in_thread(stdout, Source { is_stderr: false, ..source }, chunks.clone())?;
        read_in_thread(stderr, Source { is_stderr: true, ..source }, chunks.clone())?;
        Ok(process)
    }

    /// Writes a line with the next [`Self::flush`]. Neither waits for the program.
    pub(crate) fn write_line(&mut self, line: &str) {
        self.batch.extend_from_slice(line.as_bytes());
        self.batch.push(b'\n');
    }

    pub(crate) fn flush(&mut self) {
        if let Some(mut stdin) = self.stdin.as_deref()
            && !self.batch.is_empty()
            && self.unwritten.load(Ordering::Acquire) == 0
        {
            let written = stdin.write(&self.batch).unwrap_or(0);
            self.batch.drain(..written);
        }
        if !self.batch.is_empty() {
            self.unwritten.fetch_add(self.batch.len(), Ordering::Relaxed);
            // If it has closed its input, the bytes count as unread.
            let _ = self.input.send(std::mem::take(&mut self.batch));
        }
    }

    pub(crate) fn unread_bytes(&self) -> usize {
        self.unwritten.load(Ordering::Relaxed) + self.batch.len()
    }

    /// How it has ended, if it has. What it has started then ends too.
    pub(crate) fn exit_status(&mut self) -> Option<ExitStatus> {
        let status = self.child.try_wait().ok()??;
        self.end();
        Some(status)
    }

    #[cfg(unix)]
    pub(crate) fn set_paused(&self, is_paused: bool) {
        self.signal(if is_paused { Signal::SIGSTOP } else { Signal::SIGCONT });
    }

    /// The options refuse pauses here.
    #[cfg(not(unix))]
    pub(crate) fn set_paused(&self, _: bool) {}

    #[cfg(unix)]
    fn signal(&self, signal: Signal) {
        // Once the group is gone, its number may become another's.
        if !self.has_ended {
            let _ = killpg(nix::unistd::Pid::from_raw(self.child.id() as i32), signal);
        }
    }

    fn end(&mut self) {
        #[cfg(unix)]
        self.signal(Signal::SIGKILL);
        #[cfg(windows)]
        if !self.has_ended {
            let system = std::env::var_os("SystemRoot").unwrap_or_else(|| r"C:\Windows".into());
            let mut tree =
                Command::new(std::path::Path::new(&system).join(r"System32\taskkill.exe"));
            let _ = tree.args(["/T", "/F", "/PID", &self.child.id().to_string()]).output();
        }
        if self.child.kill().is_ok() {
            let _ = self.child.wait();
        }
        #[cfg(target_os = "linux")]
        if !self.has_ended {
            reap_group(self.child.id());
        }
        self.has_ended = true;
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        self.end();
    }
}

/// A test adopts what a node has started. Once killed, that would stay as zombies until its end.
#[cfg(target_os = "linux")]
fn reap_group(group: u32) {
    use nix::sys::wait::{WaitPidFlag, WaitStatus, waitpid};
    // One that may not be killed is not waited for long.
    let mut patience_ms = 100;
    while let Ok(status) =
        waitpid(nix::unistd::Pid::from_raw(-(group as i32)), Some(WaitPidFlag::WNOHANG))
        && patience_ms > 0
    {
        if status == WaitStatus::StillAlive {
            patience_ms -= 1;
            thread::sleep(Duration::from_millis(1));
        }
    }
}

/// Waking a thread for every message would take as long as the message itself.
#[cfg(unix)]
fn never_blocks(stdin: &ChildStdin) -> bool {
    use nix::fcntl::{FcntlArg, OFlag, fcntl};
    fcntl(stdin, FcntlArg::F_SETFL(OFlag::O_NONBLOCK)).is_ok()
}

#[cfg(not(unix))]
fn never_blocks(_: &ChildStdin) -> bool {
    false
}

/// Ends when the pipe is closed, or the process is dropped.
fn write_batches(stdin: &Arc<ChildStdin>, batches: &Receiver<Vec<u8>>, unwritten: &AtomicUsize) {
    for batch in batches {
        let mut rest = &batch[..];
        while !rest.is_empty() {
            match (&**stdin).write(rest).map_err(|error| error.kind()) {
                Ok(written) => rest = &rest[written..],
                Err(ErrorKind::Interrupted) => {}
                Err(ErrorKind::WouldBlock) if Arc::strong_count(stdin) > 1 => {
                    thread::sleep(Duration::from_millis(1));
                }
                Err(_) => return,
            }
        }
        unwritten.fetch_sub(batch.len(), Ordering::Release);
    }
}

/// The channel is bounded, so a program that writes faster than we read has to wait.
fn read_in_thread(
    mut pipe: impl Read + Send + 'static,
    source: Source,
    chunks: SyncSender<Chunk>,
) -> io::Result<()> {
    let read = move || {
        let mut buffer = vec![0; CHUNK_BYTES];
        loop {
            let length = match pipe.read(&mut buffer) {
                Err(error) if error.kind() == ErrorKind::Interrupted => continue,
                read => read.unwrap_or(0),
            };
            if chunks.send((source, buffer[..length].to_vec())).is_err() || length == 0 {
                return;
            }
        }
    };
    thread::Builder::new().spawn(read).map(drop)
}
