//! `timeline.html`: a column for each client, a box for each operation, and time from top to
//! bottom. Each call and each end has a row of its own, so boxes side by side are concurrent.

use super::history::History;
use super::svg::{self, ALARM, colour, cut, escaped};
use crate::clock::seconds;
use faultline_foreign::Finding;
use std::collections::BTreeMap;
use std::io::{self, Write};

/// How many operations are drawn.
const BOXES_MAX: usize = 5_000;
const ROW_HEIGHT: usize = 18;
const COLUMN_WIDTH: usize = 230;

const HEAD: &str = r#"<!doctype html>
<html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<title>Timeline of the clients</title>
<style>
body { font: 14px Helvetica, Arial, sans-serif; color: #000; background: #fff }
header { position: sticky; top: 0; z-index: 1; display: flex; background: #fff }
main { position: relative }
main div { position: absolute; box-sizing: border-box; padding: 1px 4px; overflow: hidden;
  font-size: 12px; border-radius: 3px; scroll-margin: 40vh }
</style>
<h1>Timeline of the clients</h1>
<p>Time flows downwards. Blue operations succeeded, pink ones failed, and the outcome of orange
ones is unknown. Point at one to see its times.</p>
"#;

/// Draws the operations at these places of the history.
pub(super) fn write(
    file: &mut dyn Write,
    history: &History<'_>,
    places: &[usize],
    findings: &[Finding],
) -> io::Result<()> {
    let position = |finding: &Finding| places.binary_search(&finding.operation?).ok();
    let window = svg::window(places.len(), BOXES_MAX, findings.iter().find_map(position));
    file.write_all(HEAD.as_bytes())?;
    if window.len() < places.len() {
        let (first, last, count) = (window.start + 1, window.end, places.len());
        writeln!(file, "<p>These are operations {first} to {last} of {count}.</p>")?;
    }
    let mut blamed = Vec::new();
    for finding in findings.iter().filter(|it| position(it).is_some_and(|at| window.contains(&at)))
    {
        let (place, time) = (finding.operation.unwrap_or(0), seconds(finding.at_us));
        writeln!(
            file,
            r##"<p><a href="#op{place}">At {time}</a>: {}</p>"##,
            escaped(&finding.text)
        )?;
        blamed.extend(finding.operation.into_iter().chain(finding.contradicts));
    }
    write_boxes(file, history, &places[window], &blamed)
}

fn write_boxes(
    file: &mut dyn Write,
    history: &History<'_>,
    places: &[usize],
    blamed: &[usize],
) -> io::Result<()> {
    let (mut times_us, mut clients) = (Vec::new(), BTreeMap::new());
    for place in places {
        let operation = history.operation(*place);
        times_us.extend([operation.asked_us, operation.last_us()]);
        clients.insert(history.client(*place), operation);
    }
    times_us.sort_unstable();
    let y = |time_us: u64| times_us.partition_point(|time| *time < time_us) * ROW_HEIGHT;
    writeln!(file, r#"<header style="width:{}px">"#, clients.len() * COLUMN_WIDTH)?;
    for first in clients.values() {
        let heading = escaped(&format!("{} asks {}", first.client, first.node));
        writeln!(file, r#"<b style="width:{COLUMN_WIDTH}px">{heading}</b>"#)?;
    }
    writeln!(file, r#"</header><main style="height:{}px">"#, times_us.len() * ROW_HEIGHT)?;
    let columns: BTreeMap<usize, usize> = clients.into_keys().zip(0..).collect();
    for place in places {
        let operation = history.operation(*place);
        let (top, left) = (y(operation.asked_us), columns[&history.client(*place)] * COLUMN_WIDTH);
        let (width, height) = (COLUMN_WIDTH - 6, y(operation.last_us()) + ROW_HEIGHT - 2 - top);
        let mut style = format!("left:{left}px;top:{top}px;width:{width}px;height:{height}px");
        style += &format!(";background:{}", colour(operation.outcome()));
        if blamed.contains(place) {
            style += &format!(";outline:3px solid {ALARM}");
        }
        let text = escaped(&cut(&history.summary(*place), 400));
        let times = format!("{} to {}", seconds(operation.asked_us), seconds(operation.last_us()));
        writeln!(
            file,
            r#"<div id="op{place}" style="{style}" title="{times}: {text}">{text}</div>"#
        )?;
    }
    writeln!(file, "</main></html>")
}
