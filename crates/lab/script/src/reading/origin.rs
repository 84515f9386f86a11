//! Reads a first line that begins with `from`, and the settings that follow it.

use super::cast::Cast;
use super::lines::{self, SourceLine};
use super::words::Words;
use super::{first_line, wrapping};
use crate::base::lab::Lab;
use crate::base::limits::ORIGIN_NODES_MAX;
use crate::base::report::Remark;
use faultline_kernel::NodeId;
use serde_json::Value;
use std::cell::OnceCell;

pub(crate) const KEYWORD: &str = "from";

/// The scenario from which a script starts.
pub(crate) struct Origin {
    /// Its JSON, with the script's seed and knobs.
    pub(crate) scenario: Value,
    /// See [`Lab::shown_names`].
    pub(super) shown_names: OnceCell<Vec<[String; 2]>>,
}

/// What a line has after `from`, without its comment.
pub(super) fn written_in(line: &SourceLine) -> Option<&str> {
    let text = line.text_after(KEYWORD)?;
    let end = [" #", " //"].iter().filter_map(|mark| text.find(mark)).min();
    Some(text[..end.unwrap_or(text.len())].trim_end_matches('.'))
}

/// The name or the link after `from`, if a script begins with that.
#[must_use]
pub fn origin_in(lab: &dyn Lab, text: &str) -> Option<String> {
    let mut lines = lines::all(text).skip_while(SourceLine::is_title);
    let mut first = lines.next()?;
    let below = Vec::from_iter(lines.take_while(wrapping::may_be_piece));
    wrapping::join_link(&mut first, &below, &|link| lab.is_whole_link(link));
    written_in(&first).map(str::to_owned)
}

/// The error for a `from` that is not the first line.
pub(crate) fn misplaced(line: &SourceLine) -> Option<String> {
    written_in(line).filter(|it| !it.contains(' ') && it.contains(['/', '=']))?;
    Some("“from” has to be the first line, in place of the protocol and its nodes".to_owned())
}

/// The cast of a script whose first line has this text after `from`.
pub(super) fn read<'a>(
    lab: &'a dyn Lab,
    (first, written): (&SourceLine, &str),
    others: &[SourceLine],
) -> Result<Cast<'a>, Remark> {
    let at_first = |text: String| Remark::error(first.number, text);
    let mut cast = cast_of(lab, first, written).map_err(at_first)?;
    let (given, mut last_setting) = (cast.values.clone(), first.number);
    for line in others {
        let knob = first_line::read_setting(&mut cast, line);
        if knob.map_err(|text| Remark::error(line.number, text))?.is_some() {
            last_setting = line.number;
        }
    }
    apply_settings(&mut cast, &given).map_err(|text| Remark::error(last_setting, text))?;
    Ok(cast)
}

fn cast_of<'a>(lab: &'a dyn Lab, first: &SourceLine, written: &str) -> Result<Cast<'a>, String> {
    let scenario = lab.origin(written)?;
    let protocol = super::words::split(scenario["protocol"].as_str().unwrap_or_default())?;
    let mut cast = first_line::read_protocol(lab, first, None, &mut Words(&protocol))?;
    let knobs = cast.facts.knobs.iter();
    cast.values =
        knobs.map(|it| scenario["config"][it.id].as_u64().unwrap_or(it.default)).collect();
    cast.seed = scenario["seed"].as_u64().unwrap_or(cast.seed);
    cast.origin = Some(Origin { scenario, shown_names: OnceCell::new() });
    Ok(cast)
}

/// Writes the seed and the changed knobs into the scenario, and names its nodes. The other knobs
/// stay as they are written, because the digests of a story depend on that.
fn apply_settings(cast: &mut Cast<'_>, given: &[u64]) -> Result<(), String> {
    let (lab, id) = (cast.lab, cast.about().id);
    let members = lab.members(id, &cast.values)?;
    if members > ORIGIN_NODES_MAX {
        return Err(format!("“from” takes a run of at most {ORIGIN_NODES_MAX} nodes"));
    }
    let Some(Origin { scenario, .. }) = &mut cast.origin else { return Ok(()) };
    scenario["seed"] = cast.seed.into();
    for ((knob, value), before) in cast.facts.knobs.iter().zip(&cast.values).zip(given) {
        if value != before {
            scenario["config"][knob.id] = (*value).into();
        }
    }
    if members != lab.members(id, given)? {
        *scenario = lab.resized(scenario.take())?;
    }
    let name = |id: String| scenario["names"][&id].as_str().map_or(id, str::to_owned);
    cast.names = (0..).map(NodeId).take(members).map(|node| name(node.to_string())).collect();
    Ok(())
}
