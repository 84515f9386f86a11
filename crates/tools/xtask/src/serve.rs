//! `cargo xtask serve`: the server of `faultline serve`, for this machine only.
//!
//! It serves a page that is quick to build, and builds it again whenever a file changes. With
//! `--release` it serves `dist/`.

mod bindgen;
mod changes;
mod edits;
mod quick_page;
mod reporting;

use crate::{build, manual, new_protocol, paths, setup};
use anyhow::{Context, Result, bail};
use changes::{Step, Watcher};
use edits::Edits;
use faultline_catalogue::Catalogue;
use faultline_site::{Server, Site};
use quick_page::QuickPage;
use std::thread;
use std::time::Instant;

/// The arguments of the command.
#[derive(Default, Debug, PartialEq, Eq)]
struct Options {
    port: Option<u16>,
    is_release: bool,
    protocols: Option<Selection>,
}

/// The only protocols to build.
#[derive(Debug, PartialEq, Eq)]
struct Selection {
    /// Separated by commas.
    ids: String,
    /// Whether the first of the catalogue is among them, which the first screen shows.
    has_first: bool,
}

impl Options {
    fn read(arguments: &[String]) -> Result<Self> {
        let mut options = Self::default();
        let mut words = arguments.iter().map(String::as_str);
        while let Some(word) = words.next() {
            match word {
                "--release" => options.is_release = true,
                "--port" => {
                    let number = words.next().unwrap_or_default();
                    let wrong = || format!("--port wants a number from 0 to 65535, not {number:?}");
                    options.port = Some(number.parse().ok().with_context(wrong)?);
                }
                "--protocol" => {
                    let names = words.next().context("--protocol wants a name, such as raft")?;
                    options.protocols = Some(select(names)?);
                }
                _ => bail!("the only arguments here are --port N, --protocol NAME and --release"),
            }
        }
        if options.is_release && options.protocols.is_some() {
            bail!("the release has all protocols, so --protocol does not go with --release");
        }
        Ok(options)
    }
}

/// The protocols with these names, which are separated by commas.
fn select(names: &str) -> Result<Selection> {
    let mut catalogue = Catalogue::read(&paths::in_repo(new_protocol::PROTOCOLS_CRATE))?;
    let id = |name| {
        let mut all = catalogue.selected();
        let found = all.find(|entry| entry.aliases.iter().any(|(alias, _)| alias == name));
        found.map_or(name, |entry| entry.id.as_str())
    };
    let ids = Vec::from_iter(names.split(',').map(id)).join(",");
    catalogue.select(&ids)?;
    Ok(Selection { ids, has_first: catalogue.selected().next() == catalogue.entries().first() })
}

/// Builds the page and serves it until the process is ended.
pub(crate) fn run(arguments: &[String]) -> Result<()> {
    let options = Options::read(arguments)?;
    // Opened first, so that a port that is taken is reported before minutes of compiling.
    let server = Server::listen(Server::LOOPBACK, options.port)?;
    if !options.is_release {
        return serve_and_watch(server, options.protocols);
    }
    build::ensure_built(build::PageBuild::Release)?;
    announce(&server.url());
    server.serve(&Site::in_folder(paths::dist()));
    Ok(())
}

fn announce(url: &str) {
    println!("Faultline is at {url} (stop with Ctrl-C)");
}

fn serve_and_watch(server: Server, protocols: Option<Selection>) -> Result<()> {
    setup::install_for_page()?;
    let url = server.url();
    // Each port has a folder of its own, so that two servers can run in one checkout.
    let port = url.trim_end_matches('/').rsplit(':').next().unwrap_or_default();
    let mut page = QuickPage::begin(&paths::target().join("serve").join(port), protocols)?;
    let site = Site::in_folder(page.folder());
    thread::spawn(move || server.serve(&site));
    eprintln!("Building the page for {url}; the first time this takes a few minutes.");
    let mut watcher = Watcher::new(|| Ok([build::sources()?, manual::sources()?].concat()));
    let mut edits = Edits::new(&build::sources()?);
    let mut steps = Step::ALL.into();
    let mut was_built = false;
    let mut changed = Vec::new();
    loop {
        let started = Instant::now();
        match page.build(&steps, &changed, &mut edits) {
            Ok(()) => {
                eprintln!("Built the page in {:.1} s", started.elapsed().as_secs_f64());
                if !was_built {
                    announce(&url);
                }
                was_built = true;
                steps.clear();
            }
            // The steps are tried again, together with those of the next change.
            Err(error) => eprintln!("error: {error}. Save a file to try again."),
        }
        changed = watcher.wait_for_changes();
        edits.take_from(&mut changed);
        steps.extend(changes::steps_after(&changed));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(line: &str) -> Result<Options> {
        Options::read(&line.split_whitespace().map(str::to_owned).collect::<Vec<_>>())
    }

    #[test]
    fn the_port_and_the_release_page_can_be_asked_for_in_any_order() {
        assert_eq!(read("").ok(), Some(Options::default()));
        for line in ["--port 80 --release", "--release --port 80"] {
            assert_eq!(
                read(line).ok(),
                Some(Options { port: Some(80), is_release: true, protocols: None })
            );
        }
        for (line, cause) in [
            ("--port 70000", "--port wants a number from 0 to 65535, not \"70000\""),
            ("--port", "--port wants a number from 0 to 65535, not \"\""),
            ("--open", "the only arguments here are --port N, --protocol NAME and --release"),
        ] {
            assert_eq!(read(line).expect_err(line).to_string(), cause);
        }
    }

    #[test]
    fn protocols_are_selected_by_their_usual_names() {
        let options = read("--protocol gossip,echo").expect("both exist");
        assert_eq!(
            options.protocols,
            Some(Selection { ids: "rumour,echo".into(), has_first: false })
        );
        for (line, cause) in [
            ("--protocol rafd", "there is no protocol \"rafd\""),
            ("--protocol", "wants a name"),
            ("--protocol echo --release", "does not go with --release"),
        ] {
            assert!(read(line).expect_err(line).to_string().contains(cause), "{line}");
        }
    }
}
