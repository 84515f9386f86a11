//! `faultline serve`.

use crate::option_values::text;
use crate::out::{CliError, ExitStatus, Out, print_to_stderr, unexpected};
use crate::page;
use faultline_site::{Port, Running, Server};
use lexopt::{Arg, Parser};
use std::net::IpAddr;

const HELP: &str = "\
faultline serve [--port N] [--host ADDRESS]

Serves the page and prints its address, until it is stopped with Ctrl-C. It serves no other file.

  --port N            the port; without it the first from 8080 that no other program has, with 0
                      any free one
  --host ADDRESS      the address to listen on; without it 127.0.0.1, which only this machine
                      reaches. 0.0.0.0 is every address of this machine

Exit code: 2 bad input, the port cannot be opened or Faultline is running on it already, or the
program was built without the page.
";

pub(crate) fn main(parser: &mut Parser, out: &mut Out) -> Result<ExitStatus, CliError> {
    let (mut host, mut port) = (Server::LOOPBACK, None);
    while let Some(argument) = parser.next()? {
        match argument {
            Arg::Long("help") | Arg::Short('h') => return out.help(HELP),
            Arg::Long("port") => port = Some(read_port(parser)?),
            Arg::Long("host") => host = read_host(&text(parser)?)?,
            other => return Err(unexpected(other, HELP)),
        }
    }
    let site = page::site()?;
    let server = match listen_or_find(host, port)? {
        Port::Opened(server) => server,
        // It may serve another folder, or only this machine.
        Port::Taken(running) => return Err(in_the_way(&running)),
    };
    if !host.is_loopback() {
        print_to_stderr("Other machines reach the page too, by this machine's name or address.");
    }
    announce(&server.url(), out)?;
    server.serve(&site);
    Ok(ExitStatus::Success)
}

/// The value of `--port`.
pub(crate) fn read_port(parser: &mut Parser) -> Result<u16, CliError> {
    let text = text(parser)?;
    let bad = || CliError::bad_input(format!("--port: “{text}” is not a number from 0 to 65535"));
    text.parse().map_err(|_| bad())
}

fn read_host(text: &str) -> Result<IpAddr, CliError> {
    match text {
        "localhost" => Ok(Server::LOOPBACK),
        _ => text.trim_matches(['[', ']']).parse().map_err(|_| {
            CliError::bad_input(format!(
                "--host: “{text}” is not an IP address; 0.0.0.0 is every address of this machine"
            ))
        }),
    }
}

pub(crate) fn listen_or_find(host: IpAddr, port: Option<u16>) -> Result<Port, CliError> {
    let found = Server::listen_or_find(host, port);
    let found = found.map_err(|error| CliError::bad_input(error.to_string()))?;
    if matches!(&found, Port::Opened(server) if port.is_none() && !server.has_first_port()) {
        print_to_stderr(
            "Another program has port 8080, so this is another address. The browser keeps drafts \
             and progress separately for each address.",
        );
    }
    Ok(found)
}

/// Opens any free port of this machine.
pub(crate) fn listen_anywhere() -> Result<Server, CliError> {
    Server::listen(Server::LOOPBACK, Some(0)).map_err(|it| CliError::bad_input(it.to_string()))
}

/// The error of a command that cannot use a running Faultline. It does not move to the next port,
/// where all drafts would seem to be gone.
pub(crate) fn in_the_way(running: &Running) -> CliError {
    let which = if running.is_older { "an earlier release of Faultline" } else { "Faultline" };
    CliError::bad_input(format!(
        "{which} is running at {} already, and your drafts are stored for that address. Use it, \
         or stop it and try again; --port starts another one, without those drafts",
        running.url
    ))
}

/// Prints the address, alone in its line for scripts.
pub(crate) fn announce(url: &str, out: &mut Out) -> Result<(), CliError> {
    print_to_stderr("Faultline is at this address until you press Ctrl-C:");
    out.line(url)?;
    out.flush()
}
