//! Finds out whether the program that has a port of this machine is a Faultline.

use std::io::{self, Read, Write};
use std::net::{SocketAddr, TcpStream};
use std::time::Duration;

/// The page of every release has both in its head, whichever server sends it.
const TITLE: &str = "<title>Faultline";
const BEFORE_RELEASE: &str = r#"<meta name="version" content=""#;
/// A program that is silent for this long is not a Faultline.
const TIMEOUT: Duration = Duration::from_secs(2);
/// How much of an answer is read: so many pieces, of at most so many bytes.
const PIECES_MAX: usize = 8;
const PIECE_BYTES_MAX: usize = 64 << 10;

/// A Faultline that another process serves.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Running {
    /// Its address, with a `/` at its end.
    pub url: String,
    /// Whether it is an earlier release, which need not open the links of this one.
    pub is_older: bool,
}

impl Running {
    /// Asks for the first page at an address; `None` if another program answers, or none.
    pub(crate) fn at(address: SocketAddr) -> Option<Self> {
        let answer = ask(address).ok()?;
        let page = String::from_utf8_lossy(&answer);
        let (release, _) = page.split_once(BEFORE_RELEASE)?.1.split_once('"')?;
        let is_older = numbers(release).lt(numbers(env!("CARGO_PKG_VERSION")));
        page.contains(TITLE).then(|| Self { url: format!("http://{address}/"), is_older })
    }
}

fn ask(address: SocketAddr) -> io::Result<Vec<u8>> {
    let mut stream = TcpStream::connect_timeout(&address, TIMEOUT)?;
    stream.set_read_timeout(Some(TIMEOUT))?;
    let request = format!("GET / HTTP/1.1\r\nHost: {address}\r\nConnection: close\r\n\r\n");
    stream.write_all(request.as_bytes())?;
    let (mut answer, mut piece) = (Vec::new(), vec![0; PIECE_BYTES_MAX]);
    for _ in 0..PIECES_MAX {
        let Ok(length @ 1..) = stream.read(&mut piece) else { break };
        answer.extend(&piece[..length]);
    }
    Ok(answer)
}

fn numbers(release: &str) -> impl Iterator<Item = u32> {
    release.split(['.', '-']).map_while(|number| number.parse().ok())
}
