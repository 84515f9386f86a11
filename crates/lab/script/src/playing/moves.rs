//! An action with the lines that belong to it: fates, and the partners of a round.

use super::actions::{check_timer, fire, has_timer};
use super::stage::Stage;
use crate::base::report::Remark;
use crate::reading::ReadLine;
use crate::reading::cast::Who;
use crate::reading::messages::Fate;
use crate::reading::statement::{Action, Statement, StoryLine};
use faultline_kernel::NodeId;
use faultline_sim::Input;
use serde_json::Value;

/// The start of a round.
pub(super) struct Round {
    pub(super) inputs: Vec<Input<Value>>,
    /// The nodes that take part, each with the line that says so.
    pickers: Vec<(NodeId, usize)>,
}

/// An action with the lines that belong to it.
pub(super) struct Move<'a> {
    pub(super) line: usize,
    /// `None` stands for the start of the nodes.
    pub(super) action: Option<&'a Action>,
    pub(super) fates: Vec<(usize, &'a Fate)>,
    /// The lines that say who picks whom in a round, each with its number.
    picks: Vec<(usize, &'a [Who], &'a [Who])>,
    /// Each `your move` among the fates: its line, its text, and the line of the fate below it.
    pub(super) reader_moves: Vec<(usize, &'a str, usize)>,
}

impl<'a> Move<'a> {
    /// The move that begins at a line, and how many of the following lines belong to it.
    pub(super) fn gather(
        line: &ReadLine,
        action: Option<&'a Action>,
        rest: &'a [ReadLine],
    ) -> Result<(Self, usize), Remark> {
        let mut gathered = Self {
            line: line.number,
            action,
            fates: Vec::new(),
            picks: Vec::new(),
            reader_moves: Vec::new(),
        };
        let action = action.map(Action::untimed);
        if let Some(Action::ByActor(actor)) = action {
            gathered.fates.extend(actor.fates.iter().map(|fate| (line.number, fate)));
        }
        let is_round = matches!(action, Some(Action::Rounds(_)));
        let (mut length, mut pick_indent) = (0, usize::MAX);
        for next in rest {
            match &next.statement {
                Ok(Statement::Fate(fate))
                    if next.indent > pick_indent && fate.selection.from.is_empty() =>
                {
                    let text = "this would apply to the whole round; name the sender with “from”";
                    return Err(Remark::error(next.number, text));
                }
                Ok(Statement::Fate(fate)) => gathered.fates.push((next.number, fate)),
                Ok(Statement::Action(Action::Partners { nodes, partners }))
                    if is_round && next.indent > line.indent =>
                {
                    gathered.picks.push((next.number, nodes, partners));
                    pick_indent = next.indent;
                }
                Ok(Statement::Story(StoryLine::Move(text))) => match rest.get(length + 1) {
                    Some(ReadLine { number, statement: Ok(Statement::Fate(_)), .. }) => {
                        gathered.reader_moves.push((next.number, text, *number));
                    }
                    _ => break,
                },
                _ => break,
            }
            length += 1;
        }
        if let Some(Action::Partners { nodes, partners }) = action {
            gathered.picks.push((line.number, nodes, partners));
        }
        Ok((gathered, length))
    }

    /// The nodes with given partners start a round, or else all that take part in rounds.
    pub(super) fn round(&self, stage: &mut Stage<'_>) -> Result<Round, Remark> {
        let timer = stage.cast.usual_timer().unwrap_or_default();
        let (mut inputs, mut pickers) = (Vec::new(), Vec::<(NodeId, usize)>::new());
        for &(line, nodes, partners) in &self.picks {
            let mut pick = || {
                let partners = stage.nodes(partners)?;
                for node in stage.nodes(nodes)? {
                    check_timer(stage, node, timer)?;
                    if partners.contains(&node) || pickers.iter().any(|it| it.0 == node) {
                        let name = stage.cast.name(node);
                        return Err(format!("{name} picks once in a round, and only other nodes"));
                    }
                    pickers.push((node, line));
                    inputs.extend(partners.iter().map(|&partner| Input::Partner { node, partner }));
                }
                Ok(())
            };
            pick().map_err(|text| Remark::error(line, text))?;
        }
        if self.picks.is_empty() {
            let ready = stage.cast.nodes().filter(|node| has_timer(stage, *node, timer));
            pickers.extend(ready.map(|node| (node, self.line)));
        }
        if pickers.is_empty() {
            let text = "no node takes part in another round: none has anything to do";
            return Err(Remark::error(self.line, text));
        }
        let timeouts = pickers.iter().map(|(node, _)| fire(stage, *node, timer));
        let inputs = inputs.into_iter().chain(timeouts).collect();
        Ok(Round { inputs, pickers })
    }

    /// Checks that the nodes have picked their partners in a round.
    pub(super) fn check_round(&self, stage: &Stage<'_>, round: &Round) -> Result<(), Remark> {
        let pickers = &round.pickers;
        let Some(&(node, partner)) = stage.world().given_partners().first() else { return Ok(()) };
        let line = pickers.iter().find(|(picker, _)| *picker == node).map_or(self.line, |it| it.1);
        let (node, partner) = (stage.cast.name(node), stage.cast.name(partner));
        let reason = match stage.cast.value_of("fanout") {
            0 => "one partner in a round, so write a line for each".to_owned(),
            fanout => format!("{fanout} in a round, if it has a reason to; set a larger fanout"),
        };
        Err(Remark::error(line, format!("{node} does not pick {partner}: it picks {reason}")))
    }
}
