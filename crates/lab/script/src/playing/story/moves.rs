//! The steps at which the reader has to make a move.

use super::{Stage, Story};
use crate::base::limits::TARGETS_MAX;
use crate::base::report::Remark;
use faultline_kernel::{NodeId, Span, Time};
use faultline_sim::EventKind;
use serde_json::json;

impl Story<'_> {
    /// A move shares the step of a caption or a question. Without one, its text is the caption.
    pub(super) fn add_move(
        &mut self,
        line: usize,
        text: &str,
        stage: &mut Stage<'_>,
    ) -> Result<(), Remark> {
        if self.steps_here == 0 || self.task.is_some() || self.open_move.is_some() {
            self.add_step(line, text, stage)?;
        }
        let last = self.steps.len() - 1;
        self.steps[last]["your_move"] = json!(text);
        self.open_move = Some((line, self.moment(stage)));
        Ok(())
    }

    /// Adds a move at a time within the action that was just played.
    pub(in crate::playing) fn add_move_at(
        &mut self,
        (line, text): (usize, &str),
        at: Time,
        stage: &mut Stage<'_>,
    ) -> Result<(), Remark> {
        let refuse = |text: &str| Err(Remark::error(line, text));
        if self.question.is_some() {
            return refuse("a caption has to answer the question above before the run stops here");
        }
        if self.steps.last().is_some_and(|step| step["at_us"].as_u64() >= Some(at.0)) {
            return refuse("this message has to be lost later than that of the move before");
        }
        let (events, index) = (self.events, self.steps.len());
        self.add_move(line, text, stage)?;
        self.steps[index]["at_us"] = at.0.into();
        let target = |from: NodeId, to: NodeId, kind: u8| {
            format!("{from}>{to}#{}", self.cast.about().messages[usize::from(kind)].id)
        };
        let losses = stage.losses.iter().filter(|loss| loss.at == at + Span(1));
        let mut targets = Vec::from_iter(
            losses.clone().map(|it| target(it.message.from, it.message.to, it.kind)),
        );
        targets.retain(|target| !self.is_hidden_message(target));
        if targets.is_empty() {
            return refuse("this message is hidden; “show” it above the action");
        }
        // The picture also needs the messages that were sent with these, and get through.
        for sent in stage.run.log().iter_from(events).filter(|it| it.kind() == EventKind::Send) {
            let other = target(NodeId(sent.node), NodeId(sent.other), sent.subkind());
            if losses.clone().any(|it| (it.message.sent_us, it.kind) == (sent.time, sent.subkind()))
                && sent.node != sent.other
                && !targets.contains(&other)
            {
                targets.push(other);
            }
        }
        targets.truncate(TARGETS_MAX);
        self.steps[index]["point"] = json!({ "on": targets });
        (self.steps_here, self.events, self.open_move) = (0, events, None);
        Ok(())
    }

    pub(super) fn check_no_move_waits(&self) -> Result<(), Remark> {
        let text = "the action that the reader performs has to follow “your move”";
        self.open_move.map_or(Ok(()), |(line, _)| Err(Remark::error(line, text)))
    }
}
