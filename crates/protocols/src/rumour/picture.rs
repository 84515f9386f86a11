//! The picture: who told whom, and the curve of the sites that have heard the rumour.

use super::Rumour;
use super::protocol_info::note;
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::Value;
use faultline_kernel::illustration::{
    Chart, Figure, Illustrated, Illustration, Phrase, Series, Tint, Trace,
};

pub(super) fn illustrate(moment: &Illustrated<'_, Rumour>) -> Illustration {
    let mut has_heard = vec![false; moment.members.len()];
    let (mut told, mut steps) = (Vec::new(), Vec::new());
    let kinds = [note::BEGINS, note::LEARNS, note::FINDS_IT_ON_DISK];
    for (time, site, heard) in moment.past.notes(&kinds) {
        if let Value::Node(from) = heard.args[0] {
            // A site that has forgotten the rumour can hear it again.
            told.retain(|trace: &Trace| trace.to != site);
            told.push(Trace::arrow(from, site, Tint::Good));
        }
        if !core::mem::replace(&mut has_heard[site.index()], true) {
            steps.push((time, steps.len() as u64 + 1));
        }
    }
    let mut picture = Illustration::default();
    picture.discs = true;
    picture.traces = Some(told);
    let mut chart = Chart::new(Phrase::new("heard"), vec![Series::steps(None, Tint::Good, steps)]);
    chart.whole = Some(has_heard.len() as u64);
    picture.figure = Some(Figure::Chart(chart));
    picture
}
