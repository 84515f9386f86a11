//! Scripts in links and files.
//!
//! A table with the key `script` and without `format` stands for the scenario that the script
//! gives. Its other keys say where that opens. A link is a record of such a table, or
//! `script=raft+3;n1+times+out`, with `+` for a space and `;` between lines. The second
//! form can also have the text of a diagram, because a fenced block becomes such a link.

use super::feedback::{self, FailedAttempt, Feedback};
use super::lab::TheLab;
use crate::base::read_json::parse;
use crate::catalogue::protocol_catalogue::protocol;
use crate::sources::link;
use crate::sources::scenario_file::diagrams;
use crate::{Error, Scenario};
use faultline_kernel::Time;
use faultline_script::{GESTURE, Plan, Verdict, Watch};
use percent_encoding::percent_decode_str;
use serde_json::{Map, Value};
use std::sync::OnceLock;

/// The keys that may stand beside the script. A later release checks with `version` and `check`
/// whether it plays the same run.
const OTHER_KEYS: [&str; 7] =
    ["protocol", "version", "open_us", "end", "moment", "check", "counting"];

/// The functions that links reach only through this table, so that they are not in the page's first
/// load.
pub struct Player {
    /// The scenario that a table with this script stands for.
    pub(crate) read: fn(&str, &Value) -> Result<Scenario, Error>,
    /// The scenario of a link that has its script as readable text.
    pub(crate) read_readable: fn(&str) -> Result<Scenario, Error>,
    /// The id of the protocol of such a link.
    pub(crate) protocol_of_readable: fn(&str) -> Option<&'static str>,
    /// Refuses a script that was given in the place of a link.
    pub(crate) check_is_link: fn(&str) -> Result<(), Error>,
    /// The table that stands for a scenario, if that is still what its script gives.
    pub(crate) short_json: fn(&Scenario) -> Option<String>,
    /// What a script asks of its reader.
    pub plan: fn(&str) -> Plan,
    /// Whether the run of a scenario reaches the goal of a step, after a last move at this time.
    pub verdict: fn(&Scenario, usize, Time) -> Option<Verdict>,
    /// The goals and limits of the last task of a script, as one text.
    pub task_rules: fn(&str) -> String,
    /// Why an attempt at an open task has failed.
    pub explain: fn(&FailedAttempt<'_>) -> Option<Feedback>,
    /// The scenario of a script with another value of a knob.
    pub with_setting: fn(&str, &str, u64) -> Result<Scenario, Error>,
    /// The run of a script with the seed and the knobs of a scenario.
    pub(crate) replay: fn(&str, &Scenario) -> Result<Scenario, Error>,
}

static PLAYER: Player = Player {
    read,
    read_readable,
    protocol_of_readable,
    check_is_link: super::check_is_link,
    short_json,
    plan: super::plan,
    verdict,
    task_rules: |text| faultline_script::substance(text).tasks.pop().unwrap_or_default().join("\n"),
    explain: feedback::explain,
    with_setting,
    replay: super::replay::replay,
};
static LOADED: OnceLock<&Player> = OnceLock::new();

/// In the page the player of scripts is a chunk, which calls this when it arrives.
pub fn enable_player() {
    LOADED.get_or_init(|| &PLAYER);
}

/// Whether links and sessions can play scripts.
#[must_use]
pub fn has_player() -> bool {
    player().is_ok()
}

fn play(text: &str) -> Result<Scenario, Error> {
    super::play(text).into_scenario()
}

/// `None` if the goal is not the script's own: it has come with `from`, or was edited in a file.
pub(super) fn verdict(scenario: &Scenario, step: usize, last: Time) -> Option<Verdict> {
    let (text, is_open) = (scenario.script()?, scenario.has_open_task(step));
    let keys = |story: &Scenario| {
        let goals =
            Vec::from_iter(story.steps.iter().map(|it| Some(it.task.as_ref()?.goal.bare())));
        let task = story.steps.get(step).and_then(|step| step.task.as_ref());
        (goals, task.map(|it| (it.goal.nodes_max, it.goal.down, it.goal.up.clone())))
    };
    if !is_open && keys(&play(text).ok()?) != keys(scenario) {
        return None;
    }
    let watch = Watch {
        later_tasks: scenario.steps[step + 1..].iter().filter(|it| it.task.is_some()).count(),
        set_at: scenario.steps[step].at_us,
        from: last + GESTURE,
    };
    let run = protocol(&scenario.protocol).ok()?.start(scenario, true).ok()?.run;
    Some(match faultline_script::watch_goal(&TheLab, text, run, watch, last)? {
        // The link to such a solution may end at the move itself.
        Verdict::Reached(time) if time == watch.from && !is_open => Verdict::Reached(last),
        verdict => verdict,
    })
}

fn with_setting(text: &str, knob: &str, value: u64) -> Result<Scenario, Error> {
    play(&faultline_script::with_setting(&TheLab, text, knob, value).unwrap_or_default())
}

/// Whether a step has a task that a receipt can prove solved. One with a slider is solved in
/// another run, so it does not count in a course.
#[must_use]
pub fn has_graded_task(scenario: &Scenario, step: usize) -> bool {
    let has_slider = |(player, text): (&Player, &str)| (player.plan)(text).slider.is_some();
    scenario.steps.get(step).is_some_and(|step| step.task.is_some())
        && !(scenario.has_open_task(step)
            && player().ok().zip(scenario.script()).is_some_and(has_slider))
}

fn read_readable(written: &str) -> Result<Scenario, Error> {
    let text = readable_text(written);
    match super::is_diagram(&text) {
        true => Scenario::from_value(&diagrams::value_of(&text)),
        false => play(&text),
    }
}

fn protocol_of_readable(written: &str) -> Option<&'static str> {
    let text = readable_text(written);
    if super::is_diagram(&text) { Some(diagrams::PROTOCOL) } else { super::protocol(&text) }
}

/// The player of scripts, or an error if the page has not loaded it.
pub fn player() -> Result<&'static Player, Error> {
    let loaded = if cfg!(feature = "chunks") { LOADED.get().copied() } else { Some(&PLAYER) };
    loaded.ok_or_else(|| Error::new("the player of scripts is not loaded"))
}

/// The table that stands for a script.
pub(crate) fn value_of(text: &str) -> Value {
    let mut table = Map::new();
    table.extend(super::protocol(text).map(|id| ("protocol".to_owned(), id.into())));
    table.insert("script".to_owned(), text.into());
    table.into()
}

/// The script, if a table stands for one.
pub(crate) fn text_in(value: &Value) -> Option<&str> {
    value.get("script")?.as_str().filter(|_| value.get("format").is_none())
}

/// The script in a clean fragment, also if its whole scenario is there too.
pub(crate) fn text_in_link(fragment: &str) -> Option<String> {
    if let Some(written) = fragment.strip_prefix(link::SCRIPT_PREFIX) {
        return Some(readable_text(written));
    }
    let record = parse(&link::unpack(fragment.strip_prefix("s1=")?).ok()?).ok()?;
    Some(record.get("script")?.as_str()?.to_owned())
}

/// Without what mail, HTML or a browser has added to the link.
fn without_additions(written: &str) -> String {
    let markup = [("&gt;", ">"), ("&lt;", "<"), ("&quot;", "\""), ("&#39;", "'"), ("&amp;", "&")];
    let text = markup.iter().fold(written.to_owned(), |text, (from, to)| text.replace(from, to));
    let text = text.split(":~:").next().unwrap_or_default();
    let is_parameter = |(at, _): &(usize, &str)| {
        let name = text[at + 1..].split_once('=').map_or("", |(name, _)| name);
        !name.is_empty() && name.bytes().all(|it| it.is_ascii_alphanumeric() || it == b'_')
    };
    let text =
        &text[..text.match_indices(['&', '?']).find(is_parameter).map_or(text.len(), |it| it.0)];
    // If its own spaces are encoded, a plain one ends it.
    let is_whole = |(link, rest): &(&str, &str)| {
        (link.contains('+') || link.contains("%20")) && !rest.contains([';', '+'])
    };
    text.split_once(' ').filter(is_whole).map_or(text, |(link, _)| link).to_owned()
}

fn readable_text(written: &str) -> String {
    let decode =
        |text: &str| percent_decode_str(&text.replace('+', " ")).decode_utf8_lossy().into_owned();
    match decode(&without_additions(written).replace(';', "\n")) {
        // Another program has encoded the semicolons.
        one_line if !one_line.contains('\n') => one_line.replace(';', "\n"),
        lines => lines,
    }
}

pub(crate) fn read(text: &str, table: &Value) -> Result<Scenario, Error> {
    let scenario = play(text)?;
    let mut whole = parse(&scenario.to_json())?;
    for (key, value) in table.as_object().into_iter().flatten().filter(|it| it.0 != "script") {
        if !OTHER_KEYS.contains(&key.as_str()) || key == "protocol" && whole[key] != *value {
            return Err(Error::new("the script decides this").within(key.as_str()));
        }
        whole[key] = value.clone();
    }
    Scenario::from_value(&whole)
}

fn short_json(scenario: &Scenario) -> Option<String> {
    let text = scenario.script().filter(|_| scenario.branches.is_empty())?;
    let played = play(text).ok()?;
    let Value::Object(whole) = parse(&scenario.to_json()).ok()? else { return None };
    let mut table = Map::new();
    table.extend(
        whole.into_iter().filter(|(key, _)| key == "script" || OTHER_KEYS.contains(&&**key)),
    );
    let Scenario { version, open_us, end, moment, counting, golden_us, .. } = played;
    let (check, open_us) = (None, open_us.filter(|_| scenario.open_us.is_some()));
    let bare =
        Scenario { version, open_us, end, moment, counting, golden_us, check, ..scenario.clone() };
    (bare == played).then(|| Value::Object(table).to_string())
}
