//! Which decisions only one of two runs has. They say more about a change than any number.

use faultline_kernel::Value;
use faultline_scenario::catalogue::decision_notes::News;
use faultline_session::HeadlessRun;
use faultline_sim::EventKind;

/// The argument that names the node on which a note gives a verdict.
const ABOUT: &str = "about";

/// A kind of note, and the node that it is about, if it is a verdict.
type Kind = (u8, Option<Value>);

/// The event of the most telling decision of a kind that the other run does not have: the first
/// success or setback, or else the first step.
pub(super) fn only_in(run: &HeadlessRun, other: &HeadlessRun) -> Option<u32> {
    let known = firsts(other);
    let mut own = firsts(run);
    own.retain(|(kind, ..)| known.iter().all(|(other, ..)| other != kind));
    let rank = |(kind, event, news): &(Kind, u32, News)| {
        let is_known_note = known.iter().any(|(other, ..)| other.0 == kind.0);
        (*news == News::Step, is_known_note, !is_marked_decision(run, *event), *event)
    };
    own.into_iter().min_by_key(rank).map(|(_, event, _)| event)
}

/// Whether something is decided in an event, and not only suspected or tried.
fn is_marked_decision(run: &HeadlessRun, event: u32) -> bool {
    run.log().get(event).and_then(|record| record.mark())
        >= Some(faultline_sim::MarkLevel::Decision)
}

/// The first event of each kind of decision.
fn firsts(run: &HeadlessRun) -> Vec<(Kind, u32, News)> {
    let (log, index, mut all) = (run.log(), run.play.log_index(), Vec::new());
    for (note, news) in run.play.decision_notes.kinds() {
        let about = run.about.notes[usize::from(note)].args.iter().position(|arg| *arg == ABOUT);
        let events = index.events(EventKind::Note, note, log.len());
        let start = all.len();
        for &event in events.iter().take(if about.is_some() { usize::MAX } else { 1 }) {
            let subject = about.and_then(|place| Some(log.note(log.get(event)?)?.args[place]));
            if all[start..].iter().all(|(kind, ..): &(Kind, u32, News)| kind.1 != subject) {
                all.push(((note, subject), event, news));
            }
        }
    }
    all
}
