//! The process of a node, with all that it starts, and its pipes.

use crate::options::Options;
#[cfg(unix)]
use nix::sys::signal::{Signal, killpg};
use std::io::{self, ErrorKind, Read, Write};
use std::path::Path;
use std::process::{Child, Command, ExitStatus, Stdio};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc::{Sender, SyncSender, channel};
use std::thread;

/// How many bytes are read from a pipe at once.
const CHUNK_BYTES: usize = 1 << 16;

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
    input: Sender<Vec<u8>>,
    /// Lines that the thread at its standard input has not been given yet.
    batch: Vec<u8>,
    /// Bytes that it has been given, and the pipe has not taken.
    unwritten: Arc<AtomicUsize>,
}

impl Process {
    pub(crate) fn start(
        options: &Options,
        source: Source,
        chunks: &SyncSender<Chunk>,
    ) -> Result<Self, String> {
        // Maelstrom takes a bare name for a file in this folder.
        let file = Path::new(".").join(&options.program);
        let is_file = file.is_file();
        let mut command = Command::new(if is_file { &file } else { &options.program });
        command.args(&options.arguments);
        Self::spawn(command, source, chunks).map_err(|error| {
            let why = match error.kind() {
                ErrorKind::NotFound if is_file => {
                    "the interpreter that its first line names is not there".to_owned()
                }
                ErrorKind::NotFound => "there is no such file".to_owned(),
                ErrorKind::PermissionDenied if is_file => {
                    "it is not executable; chmod +x makes it so".to_owned()
                }
                _ if file.is_dir() => "it is a folder".to_owned(),
                _ => error.to_string(),
            };
            format!("{} cannot be started: {why}", options.program.display())
        })
    }

    fn spawn(mut command: Command, source: Source, chunks: &SyncSender<Chunk>) -> io::Result<Self> {
        #[cfg(unix)]
        std::os::unix::process::CommandExt::process_group(&mut command, 0);
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut child = command.spawn()?;
        let pipes = (child.stdin.take(), child.stdout.take(), child.stderr.take());
        let (input, batches) = channel::<Vec<u8>>();
        let unwritten = Arc::new(AtomicUsize::new(0));
        let process = Self {
            child,
            has_ended: false,
            input,
            batch: Vec::new(),
            unwritten: unwritten.clone(),
        };
        let (Some(mut stdin), Some(stdout), Some(stderr)) = pipes else {
            return Err(ErrorKind::BrokenPipe.into());
        };
        thread::Builder::new().spawn(move || {
            for batch in batches {
                if stdin.write_all(&batch).is_err() {
                    return;
                }
                unwritten.fetch_sub(batch.len(), Ordering::Relaxed);
            }
        })?;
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
            let mut tree = Command::new(Path::new(&system).join(r"System32\taskkill.exe"));
            let _ = tree.args(["/T", "/F", "/PID", &self.child.id().to_string()]).output();
        }
        self.has_ended = true;
        if self.child.kill().is_ok() {
            let _ = self.child.wait();
        }
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        self.end();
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
