//! A web server for the files of a site.
//!
//! A fixed number of threads answer one request on each connection, and further connections wait
//! for their turn. A connection that was kept open would keep its thread from the other visitors.

use crate::response::Response;
use crate::{Running, Site};
use std::io::{self, ErrorKind, Read, Write};
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, TcpListener, TcpStream};
use std::ops::Range;
use std::thread;
use std::time::Duration;

/// The ports that are tried when none was given. Browsers store progress and drafts for each port,
/// so it is not left to chance.
const USUAL_PORTS: Range<u16> = 8080..8130;
/// How many connections are answered at once; a browser opens six.
const CONNECTIONS_MAX: usize = 128;
/// The longest request that is read; a browser's has under two thousand bytes.
const REQUEST_BYTES_MAX: usize = 32 << 10;
/// In how many pieces a request may arrive.
const REQUEST_PIECES_MAX: usize = 32;
/// How many headers a request may have.
const HEADERS_MAX: usize = 100;
/// After this time without a byte in either direction a connection is closed.
const SOCKET_TIMEOUT: Duration = Duration::from_secs(15);
/// How long a thread waits when it cannot accept, as when the process has too many open files.
const ACCEPT_PAUSE: Duration = Duration::from_millis(100);

/// An open port.
pub struct Server {
    listener: TcpListener,
    address: SocketAddr,
}

/// What [`Server::listen_or_find`] has found.
pub enum Port {
    /// It was free.
    Opened(Server),
    /// Another Faultline has it.
    Taken(Running),
}

impl Server {
    /// The address that only this machine reaches.
    pub const LOOPBACK: IpAddr = IpAddr::V4(Ipv4Addr::LOCALHOST);

    /// Opens this port, or the first free one from 8080.
    ///
    /// # Errors
    /// Why it cannot be opened, in a sentence for the user.
    pub fn listen(host: IpAddr, port: Option<u16>) -> io::Result<Self> {
        let bind = |port| TcpListener::bind((host, port));
        let bound = match port {
            Some(port) => bind(port),
            None => bind_usual_port(bind),
        };
        let listener = bound.map_err(|error| io::Error::other(explain(&error, host, port)))?;
        Ok(Self { address: listener.local_addr()?, listener })
    }

    /// Opens a port as [`Self::listen`] does, but never passes over one that a Faultline has.
    ///
    /// # Errors
    /// Why it cannot be opened, in a sentence for the user.
    pub fn listen_or_find(host: IpAddr, port: Option<u16>) -> io::Result<Port> {
        let claim = |port| claim(SocketAddr::new(host, port));
        let claimed = match port {
            Some(port) => claim(port),
            None => bind_usual_port(claim),
        };
        claimed.map_err(|error| io::Error::other(explain(&error, host, port)))
    }

    /// Whether it has port 8080.
    #[must_use]
    pub fn has_first_port(&self) -> bool {
        self.address.port() == USUAL_PORTS.start
    }

    /// The address at which a browser on this machine finds the site, with a `/` at its end.
    #[must_use]
    pub fn url(&self) -> String {
        format!("http://{}/", reachable(self.address))
    }

    /// Answers requests until the process is ended.
    pub fn serve(&self, site: &Site) {
        self.serve_with_threads(site, CONNECTIONS_MAX);
    }

    fn serve_with_threads(&self, site: &Site, threads: usize) {
        let work = || {
            for stream in self.listener.incoming() {
                match stream {
                    // A browser that closes the connection early is not an error.
                    Ok(stream) => drop(answer(stream, site)),
                    Err(_) => thread::sleep(ACCEPT_PAUSE),
                }
            }
        };
        thread::scope(|scope| {
            for _ in 1..threads {
                // Where the system grants fewer threads, those do the work.
                drop(thread::Builder::new().spawn_scoped(scope, work));
            }
            work();
        });
    }
}

/// The address at which this machine reaches a server that listens on this one.
fn reachable(address: SocketAddr) -> SocketAddr {
    let host = match address.ip() {
        IpAddr::V4(Ipv4Addr::UNSPECIFIED) => Server::LOOPBACK,
        IpAddr::V6(Ipv6Addr::UNSPECIFIED) => Ipv6Addr::LOCALHOST.into(),
        host => host,
    };
    SocketAddr::new(host, address.port())
}

/// Opens a port, or finds the Faultline that has it. Any other program leaves the system's error.
fn claim(address: SocketAddr) -> io::Result<Port> {
    match TcpListener::bind(address) {
        Ok(listener) => Ok(Port::Opened(Server { address: listener.local_addr()?, listener })),
        Err(error) if error.kind() == ErrorKind::AddrInUse => {
            Running::at(reachable(address)).map(Port::Taken).ok_or(error)
        }
        Err(error) => Err(error),
    }
}

/// Opens the first of the usual ports that is free. Windows denies access to a port that it has
/// reserved for Hyper-V, WSL or its own web server, so such a port counts as taken.
fn bind_usual_port<T>(bind: impl Fn(u16) -> io::Result<T>) -> io::Result<T> {
    let is_taken = |error: &io::Error| {
        matches!(error.kind(), ErrorKind::AddrInUse | ErrorKind::PermissionDenied)
    };
    let free = USUAL_PORTS.map(bind).find(|bound| !bound.as_ref().is_err_and(is_taken));
    free.unwrap_or_else(|| Err(ErrorKind::AddrInUse.into()))
}

fn explain(error: &io::Error, host: IpAddr, port: Option<u16>) -> String {
    let (first, last) = (USUAL_PORTS.start, USUAL_PORTS.end - 1);
    match (error.kind(), port) {
        (ErrorKind::AddrInUse, Some(port)) => {
            format!("port {port} is taken: without --port a free one is used")
        }
        (ErrorKind::AddrInUse, None) => {
            format!("no port from {first} to {last} is free: name one with --port")
        }
        (ErrorKind::PermissionDenied, Some(port @ ..1024)) => {
            format!("port {port} is not permitted: name another, above 1023")
        }
        (ErrorKind::PermissionDenied, Some(port)) => {
            format!("the system has reserved port {port}: without --port a free one is used")
        }
        (ErrorKind::AddrNotAvailable, _) => format!("{host} is not an address of this machine"),
        _ => format!("port {} cannot be opened: {error}", port.unwrap_or(first)),
    }
}

fn answer(mut stream: TcpStream, site: &Site) -> io::Result<()> {
    stream.set_read_timeout(Some(SOCKET_TIMEOUT))?;
    stream.set_write_timeout(Some(SOCKET_TIMEOUT))?;
    stream.set_nodelay(true)?;
    let (response, with_body) = read_and_respond(&mut stream, site)?;
    stream.write_all(response.head().as_bytes())?;
    stream.write_all(if with_body { &response.body } else { &[] })
}

/// Reads a request. Gives its answer, and whether the body of that is wanted.
fn read_and_respond<'a>(
    stream: &mut impl Read,
    site: &'a Site,
) -> io::Result<(Response<'a>, bool)> {
    let (mut bytes, mut length) = (vec![0; REQUEST_BYTES_MAX], 0);
    for _ in 0..REQUEST_PIECES_MAX {
        match stream.read(&mut bytes[length..])? {
            0 => return Err(ErrorKind::UnexpectedEof.into()),
            count => length += count,
        }
        let mut headers = [httparse::EMPTY_HEADER; HEADERS_MAX];
        let mut request = httparse::Request::new(&mut headers);
        match (request.parse(&bytes[..length]), request.method, request.path) {
            (Ok(httparse::Status::Complete(_)), Some(method), Some(target)) => {
                return Ok((Response::to(method, target, site), method != "HEAD"));
            }
            (Ok(_), ..) if length < REQUEST_BYTES_MAX => {}
            (Ok(_) | Err(httparse::Error::TooManyHeaders), ..) => break,
            (Err(_), ..) => return Ok((Response::refusal("400 Bad Request"), true)),
        }
    }
    Ok((Response::refusal("431 Request Header Fields Too Large"), true))
}

#[cfg(test)]
mod tests {
    use super::*;

    const FILES: [(&str, &[u8]); 1] = [("index.html", b"<p>")];

    fn status(mut request: impl Read) -> String {
        let site = Site::embedded(&FILES);
        let (response, _) = read_and_respond(&mut request, &site).expect("it has an end");
        response.head()["HTTP/1.1 ".len()..][..3].to_owned()
    }

    #[test]
    fn a_request_may_come_in_pieces() {
        assert_eq!(status(b"GET / HT".chain(&b"TP/1.1\r\nHost: a\r\n\r\n"[..])), "200");
    }

    #[test]
    fn an_endless_request_is_given_up() {
        assert_eq!(status(b"GET / HTTP/1.1\r\nx: ".chain(io::repeat(b'y'))), "431");
        let headers = "GET / HTTP/1.1\r\n".to_owned() + &"x: y\r\n".repeat(100_000);
        assert_eq!(status(headers.as_bytes()), "431");
    }

    #[test]
    fn what_is_not_http_is_refused() {
        assert_eq!(status(&b"\x16\x03\x01\x02\x00"[..]), "400");
    }

    #[test]
    fn a_port_that_is_taken_is_named() {
        let first = Server::listen(Server::LOOPBACK, Some(0)).expect("a port is free");
        let port = first.address.port();
        let error = Server::listen(Server::LOOPBACK, Some(port)).err().expect("it is taken");
        assert!(error.to_string().starts_with(&format!("port {port} is taken")), "{error}");
    }

    #[test]
    fn the_search_passes_over_another_program_and_stops_at_a_faultline() {
        const PAGE: [(&str, &[u8]); 1] =
            [("index.html", br#"<meta name="version" content="100.0.0"><title>Faultline"#)];
        let other = TcpListener::bind((Server::LOOPBACK, 0)).expect("a port is free");
        let running = Server::listen(Server::LOOPBACK, Some(0)).expect("a port is free");
        let (free, url) = (SocketAddr::new(Server::LOOPBACK, 0), running.url());
        // These stand for 8080, 8081 and 8082.
        let addresses = [other.local_addr().expect("it is open"), running.address, free];
        thread::spawn(move || other.incoming().for_each(drop));
        thread::spawn(move || running.serve_with_threads(&Site::embedded(&PAGE), 1));
        let found = bind_usual_port(|port| claim(addresses[usize::from(port - 8080)]));
        assert!(matches!(found, Ok(Port::Taken(it)) if it.url == url && !it.is_older));
    }

    #[test]
    fn a_port_that_the_system_has_reserved_is_passed_over() {
        let bind = |port| match port {
            8080 => Err(ErrorKind::PermissionDenied.into()),
            8081 => Err(ErrorKind::AddrInUse.into()),
            _ => Ok(port),
        };
        assert_eq!(bind_usual_port(bind).ok(), Some(8082));
        let denied = |port| explain(&ErrorKind::PermissionDenied.into(), Server::LOOPBACK, port);
        assert!(denied(Some(8080)).contains("has reserved port 8080"));
        assert!(denied(Some(80)).contains("above 1023"));
    }

    #[test]
    fn too_many_connections_at_once_wait_until_one_ends() {
        const CONNECTIONS: usize = 3;
        let server = Server::listen(Server::LOOPBACK, Some(0)).expect("a port is free");
        let address = server.address;
        thread::spawn(move || server.serve_with_threads(&Site::embedded(&FILES), CONNECTIONS));
        let connect = || TcpStream::connect(address).expect("the server listens");
        let mut silent: Vec<TcpStream> = (0..CONNECTIONS).map(|_| connect()).collect();
        let (mut last, mut answer) = (connect(), String::new());
        last.write_all(b"HEAD / HTTP/1.1\r\n\r\n").expect("the system takes it");
        last.set_read_timeout(Some(Duration::from_millis(100))).expect("it is open");
        assert!(last.read_to_string(&mut answer).is_err(), "{answer}");
        silent.pop();
        last.set_read_timeout(None).expect("it is open");
        last.read_to_string(&mut answer).expect("the server answers");
        assert!(answer.starts_with("HTTP/1.1 200 OK") && answer.ends_with("\r\n\r\n"), "{answer}");
    }
}
