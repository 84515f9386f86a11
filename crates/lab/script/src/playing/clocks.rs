//! Sets clocks off at the start. The simulator's clocks never jump, so they run fast or slow for a
//! while, with the timers stopped, before the story begins.

use super::stage::{PAUSE, Stage};
use super::traffic::Traffic;
use crate::base::report::Remark;
use crate::reading::ReadLine;
use crate::reading::statement::Statement;
use faultline_kernel::Span;
use faultline_sim::Input;

const TRUE_RATE: u32 = 1_000_000;

/// Plays the lines about clocks that come before the first action, and returns whether there are
/// any.
pub(super) fn set(stage: &mut Stage<'_>, lines: &[ReadLine]) -> Result<bool, Remark> {
    let is_action = |line: &ReadLine| matches!(line.statement, Ok(Statement::Action(_)));
    let (start, mut traffic, mut known) = (stage.now + PAUSE, None, Vec::new());
    for line in lines.iter().take_while(|line| !is_action(line)) {
        let Ok(Statement::Clock(nodes, offset_us)) = &line.statement else { continue };
        if stage.runs_freely {
            let text = "after “from”, the clocks start as that scenario has them";
            return Err(Remark::error(line.number, text));
        }
        let traffic = traffic.get_or_insert_with(|| Traffic::new(line.number, &[], stage));
        // At these rates, no microsecond is lost to rounding.
        let (rate_ppm, duration) = match *offset_us > 0 {
            true => (2 * TRUE_RATE, Span(offset_us.unsigned_abs())),
            false => (TRUE_RATE / 2, Span(2 * offset_us.unsigned_abs())),
        };
        for &node in nodes {
            if known.contains(&node) {
                let text = format!("the clock of {} is already set", stage.cast.name(node));
                return Err(Remark::error(line.number, text));
            }
            known.push(node);
            traffic.schedule(start, Input::Clock { node, rate_ppm });
            traffic.schedule(start + duration, Input::Clock { node, rate_ppm: TRUE_RATE });
        }
    }
    traffic.map_or(Ok(false), |mut traffic| traffic.settle(stage))
}
