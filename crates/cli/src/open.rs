//! `faultline open`.

use crate::course::CourseOrScenario;
use crate::file_ending::{self, Format};
use crate::files::cannot_write;
use crate::option_values::text;
use crate::out::{CliError, ExitStatus, Out, print_to_stderr, unexpected};
use crate::shown::Shown;
use crate::{page, scenario_source, serve};
use faultline_lab::single_file;
use faultline_scenario::{Scenario, link};
use faultline_site::{Port, Running, Server, Site};
use lexopt::{Arg, Parser, ValueExt};
use std::hash::{BuildHasher, RandomState};
use std::io::Write;
use std::process::{Command, Stdio};

const HELP: &str = "\
faultline open SCENARIO [options]

Shows a scenario, a course or a concept in the browser: serves the page on this machine, prints the
address and opens it. The variable BROWSER may name the browser's program.
If Faultline is running on the port already, it is used, because your drafts are stored for it.
It also shows a trace that faultline import reads, a recording, or the folder of a test of
Faultline or Maelstrom, such as store/latest.

  --out FILE, -o FILE instead of serving the page, write one HTML file that shows the same and
                      works offline; - is the standard output
  --options QUERY     URL options, such as 'embed=1&controls=play'
  --port N            the port; without it the first from 8080 that no other program has, with 0
                      any free one
  --no-browser        only print the address

Exit code: 0 the file is written, or a running Faultline shows it; 2 bad input, an earlier release
has the port, or the program was built without the page.
";

/// A page that sends a scenario to the single file in its frame.
const SENDING_PAGE: &str = include_str!("sending_page.html");

/// What the page is to open.
#[derive(Default)]
struct Opening {
    /// Without `#`.
    fragment: String,
    title: String,
    /// The JSON of a scenario whose link is longer than the page reads.
    too_long: Option<String>,
    /// The JSON of a recording, which no link carries.
    recording: Option<String>,
}

pub(crate) fn main(parser: &mut Parser, out: &mut Out) -> Result<ExitStatus, CliError> {
    let (mut name, mut file, mut port) = (None, None, None);
    let (mut options, mut with_browser) = (String::new(), true);
    while let Some(argument) = parser.next()? {
        match argument {
            Arg::Long("help") | Arg::Short('h') => {
                return out.help(&format!("{HELP}\n{}", scenario_source::HELP));
            }
            Arg::Long("out") | Arg::Short('o') => file = Some(text(parser)?),
            Arg::Long("options") => options = read_options(&text(parser)?)?,
            Arg::Long("port") => port = Some(serve::read_port(parser)?),
            Arg::Long("no-browser") => with_browser = false,
            Arg::Value(value) if name.is_none() => name = Some(value.string()?),
            other => return Err(unexpected(other, HELP)),
        }
    }
    let name = name.ok_or_else(|| CliError::missing("a scenario", "open"))?;
    out.files.protect_argument(&name);
    page::protect(&mut out.files);
    file.iter().try_for_each(|file| out.files.check(file))?;
    let opening = Opening::of(&name)?;
    if let Some(file) = file {
        write(&file, &opening.single_file(&options)?, out)?;
        return Ok(ExitStatus::Success);
    }
    let mut site = page::site()?;
    let (server, url) = match serve::listen_or_find(Server::LOOPBACK, port)? {
        Port::Opened(server) => {
            let path = match opening.short_link(&options) {
                Some(link) => link,
                None => add_page(&mut site, opening.single_file(&options)?),
            };
            let url = server.url() + &path;
            (server, url)
        }
        Port::Taken(running) if running.is_older => return Err(serve::in_the_way(&running)),
        Port::Taken(running) => {
            if let Some(link) = opening.short_link(&options) {
                return open_at(&(running.url + &link), with_browser, out);
            }
            let server = serve::listen_anywhere()?;
            let url = server.url() + &add_page(&mut site, opening.page_beside(&running, &options)?);
            (server, url)
        }
    };
    serve::announce(&url, out)?;
    if with_browser {
        // A browser may not return before it is closed.
        std::thread::spawn(move || start_browser(&url));
    }
    server.serve(&site);
    Ok(ExitStatus::Success)
}

/// Shows an address of a Faultline that another process serves.
fn open_at(url: &str, with_browser: bool, out: &mut Out) -> Result<ExitStatus, CliError> {
    print_to_stderr("Faultline is running already, and shows it at this address:");
    out.line(url)?;
    out.flush()?;
    if with_browser {
        start_browser(url);
    }
    Ok(ExitStatus::Success)
}

/// Adds a page to the site, and returns its name.
fn add_page(site: &mut Site, html: String) -> String {
    // Every origin may read the site's files, so other sites must not guess this one's name.
    let name = format!("{:016x}.html", RandomState::new().hash_one(0));
    site.add(name.clone(), html.into_bytes());
    name
}

impl Opening {
    fn of(name: &str) -> Result<Self, CliError> {
        let is_page = |fragment: &String| name.contains(['#', '=']) && names_a_page(fragment);
        match link::clean(name).ok().filter(is_page) {
            Some(fragment) => Ok(Self { fragment, ..Self::default() }),
            None => match Shown::find(name)? {
                Shown::Other(found) => Self::of_found(found),
                Shown::Recording(recording) => {
                    let (fragment, json) = ("p=recording".to_owned(), Some(recording.to_json()));
                    Ok(Self { fragment, title: recording.title, too_long: None, recording: json })
                }
            },
        }
    }

    fn of_found(found: CourseOrScenario) -> Result<Self, CliError> {
        match found {
            CourseOrScenario::Course(course, item) => {
                let (fragment, title) = (course.link(item), course.title().to_owned());
                Ok(Self { fragment, title, ..Self::default() })
            }
            CourseOrScenario::Scenario(scenario) => Self::of_scenario(&scenario),
        }
    }

    fn of_scenario(scenario: &Scenario) -> Result<Self, CliError> {
        scenario.check()?;
        let Scenario { protocol, library_id, .. } = scenario;
        let original = faultline_scenario::find_scenario(&format!("{protocol}/{library_id}"));
        let fragment = match original.is_ok_and(|original| original == *scenario) {
            true => link::library_link(protocol, library_id),
            false => link::encode(scenario),
        };
        let too_long = (fragment.len() > link::READ_CHARS_MAX).then(|| scenario.to_json());
        Ok(Self { fragment, title: scenario.title.clone(), too_long, recording: None })
    }

    /// What follows the address of a site; `None` if no link can carry it.
    fn link(&self, options: &str) -> Option<String> {
        let options = single_file::with_language(options);
        let mark = if options.is_empty() { "" } else { "?" };
        let fits = self.too_long.is_none() && self.recording.is_none();
        fits.then(|| format!("{mark}{options}#{}", self.fragment))
    }

    /// The link, if every system can pass it to a browser.
    fn short_link(&self, options: &str) -> Option<String> {
        self.link(options).filter(|_| self.fragment.len() <= link::LENGTH_WARNING)
    }

    /// The page that this process serves for what it cannot pass to a running Faultline directly.
    fn page_beside(&self, running: &Running, options: &str) -> Result<String, CliError> {
        if let Some(link) = self.link(options) {
            let url = serde_json::json!(running.url.clone() + &link).to_string();
            let url = url.replace('<', "\\u003c");
            return Ok(format!("<!doctype html><script>location.replace({url})</script>"));
        }
        print_to_stderr(&format!(
            "No link can carry this, so it gets a page of its own, which stores nothing. Your \
             drafts and progress are at {}",
            running.url
        ));
        // Work that was stored for this port would not be found again.
        self.single_file([options, "storage=0"].join("&").trim_start_matches('&'))
    }

    fn single_file(&self, options: &str) -> Result<String, CliError> {
        let Some(scenario) = &self.too_long else {
            let page = page::single_file_with(&self.fragment, options, &self.title)?;
            let with_recording = |json: &String| single_file::with_recording(&page, json);
            return Ok(self.recording.as_ref().and_then(with_recording).unwrap_or(page));
        };
        let page = page::single_file_with("", options, &self.title)?;
        let sent = serde_json::json!({ "page": page, "scenario": scenario, "title": self.title });
        Ok(SENDING_PAGE.replacen("{}", &sent.to_string().replace('<', "\\u003c"), 1))
    }
}

/// Whether a clean fragment leads to the map, a concept or a tour, which only the page can read.
fn names_a_page(fragment: &str) -> bool {
    let is_id = |id: &str| !id.is_empty() && id.chars().all(|it| it.is_alphanumeric() || it == '-');
    let has_id = |part: &str, key: &str| part.strip_prefix(key).is_some_and(is_id);
    match fragment.split_once('&') {
        None => fragment == "map" || has_id(fragment, "c=") || has_id(fragment, "tour="),
        Some((concept, tab)) if has_id(concept, "c=") => link::CONCEPT_TABS.contains(&tab),
        Some((tour, chapter)) => has_id(tour, "tour=") && has_id(chapter, "chapter="),
    }
}

/// The value of `--options`. It becomes a part of an address, which other programs are given.
fn read_options(text: &str) -> Result<String, CliError> {
    let query = text.strip_prefix('?').unwrap_or(text);
    match query.chars().all(|it| it.is_ascii_alphanumeric() || "=&,./-_".contains(it)) {
        true => Ok(query.to_owned()),
        false => Err(CliError::bad_input(format!(
            "--options: “{text}” is not like embed=1&controls=play"
        ))),
    }
}

fn write(file: &str, html: &str, out: &Out) -> Result<(), CliError> {
    file_ending::warn_unless(Format::Html, "page", file);
    if file != "-" {
        return out.files.write(file, html);
    }
    // Not through `Out`: the page's policy has the hashes of its scripts, so no byte may change.
    std::io::stdout().write_all(html.as_bytes()).map_err(|error| match error.kind() {
        std::io::ErrorKind::BrokenPipe => CliError::OutputClosed,
        _ => cannot_write(file.as_ref(), &error),
    })
}

fn start_browser(url: &str) {
    let has_started = match std::env::var_os("BROWSER").filter(|program| !program.is_empty()) {
        Some(program) => {
            let mut browser = Command::new(program);
            browser.arg(url).stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
            browser.status().is_ok_and(|status| status.success())
        }
        None => open::that(url).is_ok(),
    };
    if !has_started {
        print_to_stderr("No browser could be started: copy the address into one.");
    }
}
