//! Puts the actions and the steps of a run in the order of their times, below an opening.

use super::WrittenDown;
use super::acts::{self, Act};
use super::openings::Opening;
use super::short_times::ShortTimes;
use super::source::Source;
use super::story::story_lines;
use faultline_kernel::Time;
use faultline_scenario::{Error, script};
use faultline_script::{Speller, time_text};
use faultline_sim::{EventKind, MessageId, World};

/// What is written for one time.
enum Entry {
    /// A whole `at` line.
    Action(String),
    /// Lines that need an `at` line above them.
    Below(Vec<String>),
}

/// The script, which is not checked yet.
pub(super) fn script_from(source: &Source, opening: Opening) -> Result<WrittenDown, Error> {
    let Opening { text, acts, left_at, late, mut lacks } = opening;
    let acts = acts::without_idle(&acts);
    let times = ShortTimes::find(source, &acts)?;
    let story = story_lines(&source.told, &text, source.authored_steps);
    let mut lines = [vec![text], story.head].concat();
    let speller = script::speller(&lines.join("\n"))?;
    let mut entries = actions(source, &speller, &times.applied_to(&acts), &late)?;
    let mut below = story.steps;
    below.retain(|(at, lines)| Some(*at) >= left_at && !lines.is_empty());
    below.iter_mut().for_each(|(at, _)| *at = times.of(*at));
    below.push((times.of(source.played_until), Vec::new()));
    // Without this line, a script whose run breaks a property counts as failed.
    let broken = source.run.log().iter_from(0).filter(|it| it.kind() == EventKind::Broken);
    let seen_at = broken.filter_map(|broken| below.iter().position(|(at, _)| *at >= broken.time));
    if let Some(index) = seen_at.last() {
        below[index].1.insert(0, "expect a violation".to_owned());
    }
    entries.extend(below.into_iter().map(|(at, lines)| (at, Entry::Below(lines))));
    entries.sort_by_key(|(at, _)| *at);
    let mut now = None;
    for (at, entry) in entries {
        let is_later = now.replace(at) != Some(at);
        match entry {
            Entry::Action(line) => lines.push(line),
            Entry::Below(own) => {
                lines.extend(is_later.then(|| format!("at {}", time_text(at))));
                lines.extend(own);
            }
        }
    }
    if left_at.is_none() {
        lacks.extend(story.lacks);
    }
    Ok(WrittenDown { text: lines.join("\n") + "\n", lacks, shown: times.of(source.shown_at) })
}

fn actions(
    source: &Source,
    speller: &Speller<'_>,
    acts: &[Act],
    mut late: &[MessageId],
) -> Result<Vec<(Time, Entry)>, Error> {
    let (mut entries, mut step) = (Vec::new(), None);
    let mut acts = acts.iter().filter(|act| !act.is_given).peekable();
    while let Some(act) = acts.next() {
        let has_follower = acts.peek().is_some_and(|it| it.at == act.at && it.step.is_none());
        let late = std::mem::take(&mut late);
        let words = act.look(&source.run, |world| {
            let mut words = arrivals(source, speller, world, late)?;
            let own = speller.action(world, &act.input)?;
            // Any other line starts the timers too.
            if !(act.input.switches_timers() && (has_follower || !words.is_empty())) {
                words.push(own);
            }
            Some(words)
        });
        step = act.step.or(step);
        for words in words.ok_or_else(|| Error::new(super::difference(act.at)))? {
            let step = step.take().map(|step| format!(" step {step}")).unwrap_or_default();
            let line = format!("at {}{step} {words}", time_text(act.at));
            entries.push((act.at, Entry::Action(line)));
        }
    }
    Ok(entries)
}

/// The lines that delivered these late messages are gone, but the messages still arrive.
fn arrivals(
    source: &Source,
    speller: &Speller<'_>,
    world: &World,
    late: &[MessageId],
) -> Option<Vec<String>> {
    let flights = late.iter().filter_map(|id| world.flights().find(|flight| flight.name == *id));
    flights.filter(|it| it.arrives <= source.end).map(|it| speller.arrival(world, &it)).collect()
}
