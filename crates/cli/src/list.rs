//! `faultline list`.

use crate::out::{CliError, ExitStatus, Out, unexpected};
use faultline_lab::{KnobListing, ProtocolListing, SwarmSupport, listing};
use faultline_scenario::base::metric_description::MetricDescription;
use faultline_scenario::sources::library::aliases;
use faultline_scenario::{choices, is_listed};
use lexopt::{Arg, Parser};
use serde::Serialize;
use std::collections::BTreeMap;

const HELP: &str = "\
faultline list [--json]

Prints the protocols with their scenarios, their knobs with units, ranges and defaults, the metrics
that a sweep can measure, with their units, and the properties that are checked. A protocol that can
run as a swarm of up to a million nodes has metrics for that as well.
A knob that breaks a rule on purpose names the property that breaks with it. A choice lists the
names of its values, which are numbered from 0.

  --json              the same as a JSON object, under `protocols` and once more under `rooms`
";

/// The output of `--json`.
#[derive(Serialize)]
struct ListJson<'a> {
    protocols: &'a [ProtocolJson<'a>],
    /// The same, under the key that programs written for an earlier release read.
    #[serde(rename = "rooms")]
    former_key: &'a [ProtocolJson<'a>],
}

#[derive(Serialize)]
struct ProtocolJson<'a> {
    #[serde(flatten)]
    listing: &'a ProtocolListing,
    /// For each knob that is a choice, the names of its values from 0 up.
    choices: BTreeMap<&'static str, &'static [&'static str]>,
    /// The other names that work wherever its id does.
    aliases: Vec<&'static str>,
}

pub(crate) fn main(parser: &mut Parser, out: &mut Out) -> Result<ExitStatus, CliError> {
    let mut json = false;
    while let Some(argument) = parser.next()? {
        match argument {
            Arg::Long("help") | Arg::Short('h') => return out.help(HELP),
            Arg::Long("json") => json = true,
            other => return Err(unexpected(other, HELP)),
        }
    }
    let protocols = listing();
    if json {
        let with_choices = protocols.iter().map(|listing| ProtocolJson {
            listing,
            choices: choices(listing.id).iter().copied().collect(),
            aliases: aliases(listing.id),
        });
        let protocols: Vec<_> = with_choices.collect();
        let list = ListJson { protocols: &protocols, former_key: &protocols };
        let text = serde_json::to_string_pretty(&list);
        out.line(&text.expect("a listing can be written as JSON"))?;
        return Ok(ExitStatus::Success);
    }
    for (number, protocol) in protocols.iter().enumerate() {
        if number > 0 {
            out.line("")?;
        }
        write_protocol(protocol, out)?;
    }
    Ok(ExitStatus::Success)
}

fn write_protocol(protocol: &ProtocolListing, out: &mut Out) -> Result<(), CliError> {
    let ProtocolListing { id, title, about, .. } = protocol;
    out.line(&format!("{id}: {title}. {about}"))?;
    protocol.sources.iter().try_for_each(|source| out.line(&format!("  {source}")))?;
    let aliases = aliases(id).join(", ");
    if !aliases.is_empty() {
        out.line(&format!("\n  other names: {aliases}"))?;
    }
    out.line("\n  scenarios")?;
    let is_offered = |name: &str| name.split_once('/').is_none_or(|it| is_listed(it.0, it.1));
    let listed = protocol.scenarios.iter().filter(|scenario| is_offered(&scenario.id));
    let rows = listed.map(|scenario| [scenario.id.clone(), scenario.title.clone()]);
    write_rows(&rows.collect::<Vec<_>>(), out)?;
    out.line("\n  knobs")?;
    let rows =
        protocol.knobs.iter().map(|knob| [knob.id.to_owned(), knob.name.clone(), range(id, knob)]);
    write_rows(&rows.collect::<Vec<_>>(), out)?;
    out.line("\n  metrics")?;
    write_metrics(&protocol.metrics, out)?;
    if let Some(SwarmSupport { time, metrics }) = &protocol.swarm {
        let [cycles, timed] = time;
        let title = format!("as a swarm (time = \"{cycles}\" or time = \"{timed}\"), metrics");
        out.line(&format!("\n  {title}"))?;
        write_metrics(metrics, out)?;
    }
    out.line("\n  properties")?;
    let rows = protocol.properties.iter();
    let rows = rows.map(|kind| [kind.id.to_owned(), kind.says.clone(), kind.source.to_owned()]);
    write_rows(&rows.collect::<Vec<_>>(), out)
}

fn write_metrics(metrics: &[MetricDescription], out: &mut Out) -> Result<(), CliError> {
    let row =
        |metric: &MetricDescription| [metric.id, metric.unit, &metric.says].map(str::to_owned);
    write_rows(&metrics.iter().map(row).collect::<Vec<_>>(), out)
}

fn range(protocol: &str, knob: &KnobListing) -> String {
    let KnobListing { min, default, max, unit, .. } = knob;
    if let Some((_, names)) = choices(protocol).iter().find(|(id, _)| *id == knob.id) {
        let default = usize::try_from(*default).expect("a choice has few names");
        return format!("{} ({min} to {max}), default {}", names.join(", "), names[default]);
    }
    if let Some(max_in_swarm) = knob.max_in_swarm {
        return format!("{min} to {max}, in a swarm to {max_in_swarm}, default {default}");
    }
    match (*unit, knob.breaks) {
        (_, Some(property)) => format!("0 or 1; 1 breaks {property}"),
        ("switch", None) => format!("0 or 1, default {default}"),
        ("count", None) => format!("{min} to {max}, default {default}"),
        (unit, None) => format!("{min} to {max} {unit}, default {default} {unit}"),
    }
}

/// Writes rows of text with aligned columns.
fn write_rows<const COLUMNS: usize>(
    rows: &[[String; COLUMNS]],
    out: &mut Out,
) -> Result<(), CliError> {
    let width = |column: usize| rows.iter().map(|row| row[column].chars().count()).max();
    let widths: Vec<usize> = (0..COLUMNS).map(|column| width(column).unwrap_or(0)).collect();
    for row in rows {
        let cells = row.iter().zip(&widths).map(|(cell, width)| format!("{cell:<width$}"));
        let line = format!("    {}", cells.collect::<Vec<_>>().join("  "));
        out.line(line.trim_end())?;
    }
    Ok(())
}
