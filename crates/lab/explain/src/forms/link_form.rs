//! The latency and the loss of one link, and how a reader types them.

use faultline_kernel::{NodeId, Span};
use faultline_scenario::Input;
use faultline_scenario::words::with_decimal_mark;
use faultline_script::amounts;
use faultline_session::Session;

use faultline_kernel::SpanRange;
use faultline_sim::{MessageScope, Override};

/// The longest latency that can be typed, in milliseconds.
pub const LATENCY_MS_MAX: u64 = 60_000;

/// The latency of the messages from one node to another, and how many of a million are lost.
#[must_use]
pub fn in_force(session: &Session, from: NodeId, to: NodeId) -> (SpanRange, u32) {
    let config = session.timeline().branch_run().play.network().config_for(from, to);
    (config.latency, config.loss_ppm)
}

/// What the inputs up to this moment have set for single links, and not removed again.
pub(crate) fn changes(session: &Session) -> Vec<Override> {
    let (run, mut changes) = (&session.timeline().branch_run().play.run, Vec::<Override>::new());
    for scheduled in &run.inputs()[..run.view().inputs_done()] {
        if let faultline_sim::Input::Override(change) = &scheduled.input
            && let Override::Latency(scope, _) | Override::Loss(scope, _) = change
            && matches!(scope, MessageScope::Link { .. })
        {
            changes.retain(|earlier| earlier.removal() != change.removal());
            changes.extend((*change != change.removal()).then(|| change.clone()));
        }
    }
    changes
}

/// The inputs that take back those changes to the link between two nodes.
#[must_use]
pub fn reset(session: &Session, ends: [NodeId; 2]) -> Vec<Input> {
    let is_own = |change: &Override| change.nodes().iter().all(|node| ends.contains(node));
    changes(session).into_iter().filter(is_own).map(|it| Input::Override(it.removal())).collect()
}

/// A latency in milliseconds, exactly: `80`, or `10–15`.
#[must_use]
pub fn latency_text(latency: SpanRange) -> String {
    let [min, max] = [latency.min, latency.max].map(|span| decimal_text(span.0, 3));
    if min == max { min } else { [min, max].join("–") }
}

/// Reads such a latency, which is more than 0 and at most [`LATENCY_MS_MAX`].
#[must_use]
pub fn read_latency(text: &str) -> Option<SpanRange> {
    let [Span(min), Span(max)] = amounts::spans(&in_english(text, "ms"))?;
    let is_valid = 0 < min && min <= max && max <= LATENCY_MS_MAX * 1_000;
    is_valid.then_some(SpanRange { min: Span(min), max: Span(max) })
}

/// Millionths as a percentage, exactly.
#[must_use]
pub fn loss_text(ppm: u32) -> String {
    decimal_text(ppm.into(), 4)
}

/// Reads a percentage from 0 to 100 as millionths.
#[must_use]
pub fn read_loss(text: &str) -> Option<u32> {
    amounts::share(&in_english(text, "%")).filter(|ppm| *ppm <= 1_000_000)
}

fn decimal_text(number: u64, decimals: usize) -> String {
    let mut text = format!("{number:0width$}", width = decimals + 1);
    text.insert(text.len() - decimals, '.');
    with_decimal_mark(text.trim_end_matches('0').trim_end_matches('.').to_owned())
}

/// What was typed, with the unit of the field if it has none. A keypad may have only the other
/// decimal mark, so both are read; the one that can also mean thousands becomes the comma.
fn in_english(text: &str, unit: &str) -> String {
    let has_comma = with_decimal_mark("0.5".to_owned()).contains(',');
    let swapped = |letter: char| match letter {
        ',' if has_comma => '.',
        '.' if has_comma => ',',
        other => other,
    };
    let text =
        Vec::from_iter(text.split("..").map(|it| String::from_iter(it.chars().map(swapped))));
    let text = text.join("..");
    let has_unit = text.trim_end().ends_with(|it: char| it.is_alphabetic() || "%％".contains(it));
    if has_unit { text } else { text + unit }
}
