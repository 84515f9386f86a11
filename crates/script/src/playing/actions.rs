//! Turns an action into inputs, unless it cannot happen, and plays it.

use super::effects::Effect;
use super::judging::Tense;
use super::stage::{PAUSE, Stage, timers};
use super::traffic::Traffic;
use super::{actor_lines, judging};
use crate::base::limits::WAIT_MAX;
use crate::base::report::{Remark, RemarkKind};
use crate::base::wording::{list, list_with};
use crate::reading::ReadLine;
use crate::reading::cast::Who;
use crate::reading::conditions::Condition;
use crate::reading::messages::Fate;
use crate::reading::patterns::Filled;
use crate::reading::statement::{Action, Fault, Statement, StoryLine};
use faultline_kernel::{NodeId, Span, Time};
use faultline_sim::{Condition as Health, ExtraInput, Input};
use serde_json::Value;

type Inputs = Result<Vec<Input<Value>>, String>;

/// An action with the lines that belong to it.
pub(super) struct Move<'a> {
    line: usize,
    /// `None` stands for the start of the nodes.
    action: Option<&'a Action>,
    fates: Vec<(usize, &'a Fate)>,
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

    /// Plays it until the nodes are at rest, and returns the warnings.
    pub(super) fn play(&self, stage: &mut Stage<'_>) -> Result<Vec<Remark>, Remark> {
        let mut traffic = Traffic::new(self.line, &self.fates, stage);
        let at_line = |text| Remark::error(self.line, text);
        let at = stage.now + PAUSE;
        let effect = Effect::of(self.action.map(Action::plain), stage).map_err(at_line)?;
        match self.action {
            None => traffic.schedule(Time::ZERO, timers(false)),
            Some(Action::Deliver(selection)) => {
                traffic.deliver(stage, selection).map_err(at_line)?
            }
            Some(Action::Wait(span)) => {
                traffic.schedule(at, timers(true));
                traffic.schedule(at + *span, timers(false));
            }
            Some(Action::WaitUntil(condition)) => {
                wait_until(stage, &mut traffic, self.line, condition)?
            }
            Some(Action::ByActor(line)) => actor_lines::start(stage, &mut traffic, line)?,
            Some(Action::Partners { .. }) => self.play_round(stage, &mut traffic)?,
            Some(Action::Rounds(count)) => {
                (0..*count).try_for_each(|_| self.play_round(stage, &mut traffic))?;
            }
            Some(action) => {
                for input in inputs_of(stage, action).map_err(at_line)? {
                    traffic.schedule(at, input);
                }
            }
        }
        traffic.settle(stage)?;
        actor_lines::finish_work(stage, &mut traffic)?;
        if let Some(Action::ByActor(line)) = self.action {
            actor_lines::check_outcome(stage, line).map_err(at_line)?;
        }
        let warning = effect.check(stage).map_err(at_line)?;
        let warning = warning.map(|text| Remark::new(self.line, RemarkKind::Warning, text));
        Ok(warning.into_iter().chain(traffic.finish(stage)?).collect())
    }

    /// The nodes with given partners start a round, or else all that take part in rounds.
    fn play_round(&self, stage: &mut Stage<'_>, traffic: &mut Traffic<'_>) -> Result<(), Remark> {
        let (at, timer) = (stage.now + PAUSE, stage.cast.usual_timer().unwrap_or_default());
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
                    inputs.extend(
                        partners.iter().map(|&partner| ExtraInput::Partner { node, partner }),
                    );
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
            return Err(
                traffic.error("no node takes part in another round: none has anything to do")
            );
        }
        inputs.into_iter().for_each(|input| traffic.schedule(at, input.into()));
        pickers.iter().for_each(|(node, _)| traffic.schedule(at, fire(stage, *node, timer)));
        traffic.settle(stage)?;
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

fn wait_until(
    stage: &mut Stage<'_>,
    traffic: &mut Traffic<'_>,
    line: usize,
    condition: &Condition,
) -> Result<(), Remark> {
    let (start, mut has_waited) = (stage.now + PAUSE, false);
    let tense = if line < stage.plain_waits_from { Tense::Present } else { Tense::SoFar };
    while let Some(truth) =
        judging::objection(stage, condition, tense).map_err(|it| traffic.error(it))?
    {
        if !std::mem::replace(&mut has_waited, true) {
            traffic.schedule(start, timers(true));
        }
        let Some(next) = traffic.next_due(stage).filter(|next| next.since(start) <= WAIT_MAX)
        else {
            let truth = judging::doubt(stage, condition).unwrap_or(truth);
            let seconds = WAIT_MAX.0 / 1_000_000;
            return Err(traffic.error(format!("this does not happen within {seconds} s: {truth}")));
        };
        if let Err(error) = traffic.play_instant(stage, next) {
            let truth = judging::doubt(stage, condition).unwrap_or(truth);
            return Err(Remark { text: [&error.text, " (", &truth, ")"].concat(), ..error });
        }
    }
    match judging::doubt(stage, condition) {
        Some(reason) => stage.verdicts.push(judging::uncheckable(line, &reason)),
        None => judging::warn(stage, line, condition),
    }
    if let Ok(Some(truth)) = judging::objection(stage, condition, Tense::SoFar) {
        let text = ["the wait ends here because it goes by what the nodes show, but ", &truth];
        stage.verdicts.push(Remark::new(line, RemarkKind::Warning, text.concat()));
    }
    if has_waited {
        traffic.schedule(stage.now + Span(1), timers(false));
    }
    Ok(())
}

/// The inputs of an action that happens at one instant.
pub(super) fn inputs_of(stage: &mut Stage<'_>, action: &Action) -> Inputs {
    match action {
        Action::Request { nodes, request, ballot } => {
            let nodes = stage.nodes(nodes)?;
            let mut inputs = ballot_input(stage, &nodes, ballot.as_deref())?;
            let request =
                request.as_ref().map(|request| with_leader(stage, request)).transpose()?;
            for node in nodes {
                check_health(stage, node, &[Health::Up, Health::Paused])?;
                let first = ballot.is_none().then(|| stage.ballots.first_of(node)).flatten();
                inputs.extend(first.map(|number| ExtraInput::Ballot { node, number }.into()));
                inputs.push(Input::request(node, request.clone()));
            }
            Ok(inputs)
        }
        Action::TimeOut { nodes, timer, ballot } => {
            let nodes = stage.nodes(nodes)?;
            nodes.iter().try_for_each(|node| check_timer(stage, *node, timer))?;
            let mut inputs = ballot_input(stage, &nodes, ballot.as_deref())?;
            inputs.extend(nodes.into_iter().map(|node| fire(stage, node, timer)));
            Ok(inputs)
        }
        Action::Fault(nodes, fault) => {
            stage.nodes(nodes)?.into_iter().map(|node| fault_input(stage, node, *fault)).collect()
        }
        Action::Partition(sides) => partition(stage, sides),
        Action::Heal => {
            let network = stage.world().network();
            match network.cuts().is_empty() && network.sides().is_empty() {
                true => Err("there is nothing to heal: the network is whole".to_owned()),
                false => Ok(vec![Input::Heal]),
            }
        }
        Action::Links { from, to, is_both_ways, is_cut } => {
            let (from, to) = (stage.nodes(from)?, stage.nodes(to)?);
            links(stage, &from, &to, *is_both_ways, *is_cut)
        }
        Action::Deliver(_)
        | Action::ByActor(_)
        | Action::Wait(_)
        | Action::WaitUntil(_)
        | Action::Rounds(_)
        | Action::Partners { .. } => Ok(Vec::new()),
    }
}

fn ballot_input(stage: &mut Stage<'_>, nodes: &[NodeId], ballot: Option<&str>) -> Inputs {
    let Some(number) = ballot else { return Ok(Vec::new()) };
    let &[node] = nodes else { return Err("a ballot belongs to one proposer".to_owned()) };
    stage.ballots.give(stage.cast, node, number)?;
    Ok(vec![ExtraInput::Ballot { node, number: number.to_owned() }.into()])
}

fn with_leader(stage: &mut Stage<'_>, request: &Filled) -> Result<Value, String> {
    let mut filled = request.clone();
    for key in &request.leader_keys {
        filled.insert(key, stage.nodes(&[Who::Leader])?[0].to_string().into());
    }
    Ok(filled.value)
}

fn fire(stage: &Stage<'_>, node: NodeId, timer: &str) -> Input<Value> {
    stage.world().timeout_input(node, timer, None)
}

/// The ids of the timers that a node has set.
fn timers_of<'s>(stage: &'s Stage<'_>, node: NodeId) -> impl Iterator<Item = &'static str> + 's {
    let kinds = stage.cast.about().timers;
    stage.world().armed_timers(node).map(move |timer| kinds[usize::from(timer.kind)].id)
}

pub(super) fn has_timer(stage: &Stage<'_>, node: NodeId, timer: &str) -> bool {
    stage.is_up(node) && timers_of(stage, node).any(|id| id == timer)
}

fn check_timer(stage: &Stage<'_>, node: NodeId, timer: &str) -> Result<(), String> {
    check_health(stage, node, &[Health::Up])?;
    if has_timer(stage, node, timer) {
        return Ok(());
    }
    let (name, role) = (stage.cast.name(node), stage.role(&stage.world().node_view(node)));
    let advice = timers_of(stage, node).next().map(|id| format!("; try “{name} {id} times out”"));
    Err(format!("{name} is {role}, and has no {timer} timer running{}", advice.unwrap_or_default()))
}

fn check_health(stage: &Stage<'_>, node: NodeId, allowed: &[Health]) -> Result<(), String> {
    let health = stage.world().condition(node);
    match allowed.contains(&health) {
        true => Ok(()),
        false => Err(format!(
            "{} is {} at this point",
            stage.cast.name(node),
            judging::health_word(health)
        )),
    }
}

fn fault_input(stage: &Stage<'_>, node: NodeId, fault: Fault) -> Result<Input<Value>, String> {
    let (allowed, input): (&[Health], _) = match fault {
        Fault::Crash => (&[Health::Up, Health::Paused], Input::Crash { node }),
        Fault::Restart => (&[Health::Down], Input::Restart { node }),
        Fault::Pause => (&[Health::Up], Input::Pause { node }),
        Fault::Resume => (&[Health::Paused], Input::Resume { node }),
        Fault::LoseDisk => (&[Health::Down], Input::LoseDisk { node }),
    };
    let advice = if allowed == [Health::Down] { "; crash it first" } else { "" };
    check_health(stage, node, allowed).map(|()| input).map_err(|text| text + advice)
}

fn partition(stage: &mut Stage<'_>, sides: &[Vec<Who>]) -> Inputs {
    let sides = sides.iter().map(|side| stage.nodes(side)).collect::<Result<Vec<_>, _>>()?;
    let all = sides.concat();
    let twice = (0..all.len()).filter(|index| all[..*index].contains(&all[*index]));
    let twice = Vec::from_iter(twice.map(|index| stage.cast.name(all[index])));
    if !twice.is_empty() {
        return Err(list_with(&twice, "is on two sides", "are on two sides"));
    }
    if sides.len() == 1 && all.len() == stage.cast.names.len() {
        return Err("all nodes are on one side; separate the sides with |".to_owned());
    }
    Ok(vec![Input::cut(&sides)])
}

fn links(
    stage: &mut Stage<'_>,
    from: &[NodeId],
    to: &[NodeId],
    both: bool,
    is_cut: bool,
) -> Inputs {
    stage.spend(from.len() * to.len())?;
    let cuts = stage.world().network().cuts();
    let changes = |link: (NodeId, NodeId)| cuts.binary_search(&link).is_ok() != is_cut;
    let mut inputs = Vec::new();
    for (&one, &other) in from.iter().flat_map(|one| to.iter().map(move |other| (one, other))) {
        let is_repeated = both && other < one && from.contains(&other) && to.contains(&one);
        if one == other || is_repeated || !(changes((one, other)) || both && changes((other, one)))
        {
            continue;
        }
        inputs.push(match is_cut {
            true => Input::CutLink { from: one, to: other, both },
            false => Input::HealLink { from: one, to: other, both },
        });
    }
    if inputs.is_empty() {
        let (from, to) = (list(&stage.cast.names_of(from)), list(&stage.cast.names_of(to)));
        let state =
            if is_cut { "still whole" } else { "cut; a partition ends with a plain “heal”" };
        return Err(format!("no link from {from} to {to} is {state}"));
    }
    Ok(inputs)
}
