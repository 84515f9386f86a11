//! `faultline open`.

use crate::course::CourseOrScenario;
use crate::file_ending::{self, Format};
use crate::option_values::text;
use crate::out::{CliError, ExitStatus, Out, print_to_stderr, unexpected};
use crate::shown::Shown;
use crate::{page, scenario_source, serve};
use faultline_lab::{Scenario, link, single_file};
use faultline_site::Server;
use lexopt::{Arg, Parser, ValueExt};
use std::hash::{BuildHasher, RandomState};
use std::io::Write;
use std::process::{Command, Stdio};

const HELP: &str = "\
faultline open SCENARIO [options]

Shows a scenario, a course or a concept in the browser: serves the page on this machine, prints the
address and opens it. The variable BROWSER may name the browser's program.
It also shows a trace that faultline import reads, a recording, or the folder of a test of
Faultline or Maelstrom, such as store/latest.

  --out FILE, -o FILE instead of serving the page, write one HTML file that shows the same and
                      works offline; - is the standard output
  --options QUERY     URL options, such as 'embed=1&controls=play'
  --port N            the port; without it the first free one from 8080, with 0 any free one
  --no-browser        only print the address

Exit code: 0 the file is written; 2 bad input, or the program was built without the page.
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
    let opening = Opening::of(&name.ok_or_else(|| CliError::missing("a scenario", "open"))?)?;
    if let Some(file) = file {
        write(&file, &opening.single_file(&options)?)?;
        return Ok(ExitStatus::Success);
    }
    let mut site = page::site()?;
    let server = serve::listen(Server::LOOPBACK, port)?;
    let mut url = server.url();
    if opening.fragment.len() <= link::LENGTH_WARNING && opening.recording.is_none() {
        let options = single_file::with_language(&options);
        let mark = if options.is_empty() { "" } else { "?" };
        url.push_str(&format!("{mark}{options}#{}", opening.fragment));
    } else {
        // Every origin may read the site's files, so other sites must not guess this one's name.
        let name = format!("{:016x}.html", RandomState::new().hash_one(0));
        url.push_str(&name);
        site.add(name, opening.single_file(&options)?.into_bytes());
    }
    serve::announce(&url, out)?;
    if with_browser {
        // A browser may not return before it is closed.
        std::thread::spawn(move || start_browser(&url));
    }
    server.serve(&site);
    Ok(ExitStatus::Success)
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
        let original = faultline_lab::find_scenario(&format!("{protocol}/{library_id}"));
        let fragment = match original.is_ok_and(|original| original == *scenario) {
            true => link::library_link(protocol, library_id),
            false => link::encode(scenario),
        };
        let too_long = (fragment.len() > link::READ_CHARS_MAX).then(|| scenario.to_json());
        Ok(Self { fragment, title: scenario.title.clone(), too_long, recording: None })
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

fn write(file: &str, html: &str) -> Result<(), CliError> {
    file_ending::warn_unless(Format::Html, "page", file);
    // Not through `Out`: the page's policy has the hashes of its scripts, so no byte may change.
    let written = match file {
        "-" => std::io::stdout().write_all(html.as_bytes()),
        _ => std::fs::write(file, html),
    };
    written.map_err(|error| match error.kind() {
        std::io::ErrorKind::BrokenPipe => CliError::OutputClosed,
        _ => CliError::bad_input(format!("{file}: cannot be written: {error}")),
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
