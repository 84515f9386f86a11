//! Reports the lines about fates that have not found their messages.

use super::{Obstacle, Rule, Traffic};
use crate::base::report::{Remark, RemarkKind};
use crate::base::wording::{list, time_text};
use crate::playing::judging;
use crate::playing::selecting::missing;
use crate::playing::stage::Stage;
use crate::reading::messages::{self, FateKind, Selection};
use faultline_kernel::NodeId;
use faultline_sim::{EventKind, Input};

impl Traffic<'_> {
    /// Ends the rules before the nodes are at rest, and returns the warnings. What they have
    /// planned still happens if the timers run; otherwise it is dropped, as for a reader.
    pub(in crate::playing) fn cut_short(
        mut self,
        stage: &mut Stage<'_>,
    ) -> Result<Vec<Remark>, Remark> {
        let (now, mut warnings) = (stage.now, Vec::new());
        let mut warn = |line, text| warnings.push(Remark::new(line, RemarkKind::Warning, text));
        for Rule { line, fate, receivers, .. } in
            self.rules.iter().filter(|it| it.line != self.line)
        {
            if let Some(missing) = missing(stage, &fate.selection, receivers) {
                let end = time_text(now);
                warn(
                    *line,
                    format!("this finds no {missing} by {end}; let more time pass below it"),
                );
            }
        }
        let agenda = std::mem::take(&mut self.agenda);
        if stage.runs_freely {
            let planned = agenda.into_iter().try_for_each(|(at, input)| stage.plan(at, input));
            planned.map_err(|text| self.error(text))?;
        } else if !agenda.iter().map(|(_, input)| input).all(Input::switches_timers) {
            stage.losses.retain(|loss| loss.at <= now);
            let end = time_text(now);
            warn(self.line, format!("the action at {end} comes before all of this has happened"));
        }
        Ok(warnings)
    }

    /// Checks that every rule has found its messages, and returns the warnings.
    pub(in crate::playing) fn finish(self, stage: &mut Stage<'_>) -> Result<Vec<Remark>, Remark> {
        if !self.kinds.is_empty() {
            stage.last_traffic = self.first_event;
        }
        let mut warnings = Vec::new();
        for Rule { line, fate, receivers, obstacle, .. } in &self.rules {
            let Some(missing) = missing(stage, &fate.selection, receivers) else { continue };
            if let Some(obstacle) = obstacle {
                let reason = match obstacle {
                    Obstacle::Rule(other) => format!("line {other} decides otherwise"),
                    Obstacle::CutLink => "its link is cut, so it is lost at once".to_owned(),
                };
                return Err(Remark::error(*line, format!("this holds for no {missing}: {reason}")));
            }
            let text =
                format!("no {missing} is sent here: {}", self.what_happens(stage, &fate.selection));
            match fate.kind {
                FateKind::Lost => warnings.push(Remark::new(*line, RemarkKind::Warning, text)),
                _ => return Err(Remark::error(*line, text)),
            }
        }
        Ok(warnings)
    }

    /// The end of a sentence about a line that sends nothing.
    fn why_silent(&self, stage: &Stage<'_>) -> String {
        let mut events = stage.run.log().iter_from(self.first_event);
        let has_request = events.any(|record| record.kind() == EventKind::Request);
        let usual = stage.cast.vocabulary.when_silent.map(|reason| ["; ", reason].concat());
        let reason = judging::refusal(stage, self.first_event).or(usual);
        reason.filter(|_| has_request).unwrap_or_default()
    }

    /// Between which nodes the line sends the selected kinds, if it sends any.
    fn other_routes(&self, stage: &Stage<'_>, selection: &Selection) -> Option<String> {
        let kinds = selection.kinds.as_ref();
        let mut receivers = vec![Vec::new(); stage.cast.names.len()];
        for record in stage.run.log().iter_from(self.first_event) {
            let has_kind = kinds.is_none_or(|(_, kinds)| kinds.contains(&record.subkind()));
            if record.kind() == EventKind::Send && has_kind {
                let known = &mut receivers[NodeId(record.node).index()];
                if !known.contains(&NodeId(record.other)) {
                    known.push(NodeId(record.other));
                }
            }
        }
        let senders = stage.cast.names.iter().zip(receivers).filter(|(_, to)| !to.is_empty());
        let routes = Vec::from_iter(
            senders.map(|(from, to)| format!("from {from} to {}", list(&stage.cast.names_of(&to)))),
        );
        let name = kinds.map_or("messages", |(name, _)| name);
        (!routes.is_empty()).then(|| format!("{name} only {}", list(&routes)))
    }

    /// Who still waits for replies, and what the line sends.
    fn what_happens(&self, stage: &Stage<'_>, selection: &Selection) -> String {
        let cast = stage.cast;
        let waits = |node: NodeId| {
            let view = stage.world().node_view(node);
            let (_, noun) = cast.vocabulary.counts.iter().find(|it| it.0 == stage.role(&view))?;
            let (name, votes) = (cast.name(node), view.vote_count?);
            Some(format!(
                "{name} has only {} of the {} {noun} it needs",
                votes.yes.len(),
                votes.enough
            ))
        };
        let mut reasons: Vec<String> = cast.nodes().filter_map(waits).collect();
        let mut sent: Vec<&str> = Vec::new();
        for name in self.kinds.iter().map(|kind| messages::name_of(cast, *kind)) {
            if !sent.contains(&name) {
                sent.push(name);
            }
        }
        let sent = match self.other_routes(stage, selection) {
            Some(routes) => routes,
            None if sent.is_empty() => ["no message", &self.why_silent(stage)].concat(),
            None => list(&sent),
        };
        reasons.push(format!("line {} sends {sent}", self.line));
        reasons.join(", and ")
    }
}
