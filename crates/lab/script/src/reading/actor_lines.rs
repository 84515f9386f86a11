//! Reads the lines in which the actor comes first, such as `P proposes foo` or `A pings B`.
//!
//! Each is rewritten in general words. The verb of any request can be used like this, and a
//! protocol's phrasebook adds others.

use super::cast::{Cast, Who};
use super::forms::{self, Slots};
use super::lines::SourceLine;
use super::patterns::as_word;
use super::statement::{Action, ActorLine, Statement};
use super::words::{self, Word, Words};
use super::{actions, starting_states};
use crate::base::vocabulary::Vocabulary;

type Read = Option<Result<Statement, String>>;

/// `None` if the line has none of these forms.
pub(super) fn read(cast: &Cast<'_>, line: &SourceLine) -> Read {
    let all = words::split(&line.text).ok()?;
    let mut rest = Words(&all);
    let actors = cast.take_nodes(&mut rest);
    if actors.is_empty() {
        return read_without_actor(cast, rest);
    }
    // A node may be called like the verb.
    if rest.is_empty() {
        return read_action(cast, Words(&all[..1]), Words(&all[1..]));
    }
    let subject = Words(&all[..all.len() - rest.0.len()]);
    read_action(cast, subject, rest).or_else(|| starting_states::read(cast, &actors, rest)).or_else(
        || {
            let request = in_general_words(cast, rest)?;
            Some(read_steps(cast, &[[&request, " at ", &forms::written(subject.0)].concat()]))
        },
    )
}

/// Whether words begin with a verb of the protocol, in any of its forms.
pub(super) fn has_verb(vocabulary: &Vocabulary, words: Words<'_>) -> bool {
    let phrasebook = &vocabulary.phrasebook;
    let mut forms = phrasebook.actions.iter().chain(phrasebook.states);
    words.0.first().is_some_and(|word| {
        request_verb(vocabulary, word).is_some()
            || forms.any(|(form, _)| forms::begins_with(form, word))
    })
}

/// Reads `the client writes x=1 at A`, `broadcast m1 at A`, or a request that names no node.
fn read_without_actor(cast: &Cast<'_>, mut words: Words<'_>) -> Read {
    let has_client = words.take("the client|a client|client");
    let last = |keywords: &[&str]| {
        let index = words.0.iter().rposition(|word| keywords.iter().any(|it| word.is(it)))?;
        let asked = Words(&words.0[index + 1..]);
        cast.only_nodes(asked).is_ok().then_some((Words(&words.0[..index]), asked))
    };
    if let Some((what, asked)) = last(&["at", "via", "through"]).or_else(|| last(&["to", "from"])) {
        let request = || {
            let line = [&in_general_words(cast, what)?, " at ", &forms::written(asked.0)].concat();
            Some(read_steps(cast, &[line])).filter(|read| has_client || read.is_ok())
        };
        // In `pay 10 to B`, B is not the node that is asked.
        let is_asked = has_client || words.0[what.0.len()].is("at");
        if let Some(read) = is_asked.then(|| read_action(cast, asked, what).or_else(request)) {
            return read;
        }
    }
    let verb = request_verb(cast.vocabulary, words.0.first()?)?;
    let request = in_general_words(cast, words)?;
    let Some((_, role)) = cast.vocabulary.phrasebook.asked.iter().find(|it| it.0 == verb) else {
        return has_client.then(|| read_steps(cast, &[request]));
    };
    let read = read_steps(cast, &[[&request, " at ", &as_word(&cast.names[0])].concat()]);
    let Ok(Statement::Action(Action::ByActor(mut line))) = read else { return None };
    line.asked_role = Some(role);
    Some(Ok(Statement::Action(Action::ByActor(line))))
}

fn request_verb(vocabulary: &Vocabulary, word: &Word) -> Option<&'static str> {
    let mut verbs = vocabulary.requests.iter().filter_map(|(it, _)| it.split(' ').next());
    verbs.find(|verb| word.is(verb) || forms::is_conjugated(word.unquoted().unwrap_or(""), verb))
}

/// `write x=1` for `writes x=1`.
fn in_general_words(cast: &Cast<'_>, mut words: Words<'_>) -> Option<String> {
    let verb = request_verb(cast.vocabulary, words.next()?)?;
    Some([verb, " ", &forms::written(words.0)].concat())
}

/// Reads an action of the phrasebook.
fn read_action(cast: &Cast<'_>, subject: Words<'_>, words: Words<'_>) -> Read {
    let mut actions = cast.vocabulary.phrasebook.actions.iter();
    let (slots, meaning) =
        actions.find_map(|(form, meaning)| Some((forms::read_all(cast, form, words)?, meaning)))?;
    let mut named = cast.only_nodes(subject).ok()?;
    if slots.nodes.iter().any(|who| *who != Who::All && named.contains(who)) {
        return Some(Err("a node does this with other nodes, not with itself".to_owned()));
    }
    named.extend(&slots.nodes);
    let is_other = |node: &_| !named.contains(&Who::Node(*node)) && !named.contains(&Who::All);
    let others = Vec::from_iter(cast.nodes().filter(is_other).map(|it| as_word(cast.name(it))));
    let slots: Slots =
        slots.with("SELF", forms::written(subject.0)).with("OTHERS", others.join(" "));
    let steps = meaning.split("; ").filter(|step| !(others.is_empty() && step.contains("OTHERS")));
    Some(read_steps(cast, &Vec::from_iter(steps.map(|step| slots.fill(step)))))
}

/// Reads the general lines that one line stands for.
fn read_steps(cast: &Cast<'_>, steps: &[String]) -> Result<Statement, String> {
    let mut line = ActorLine::default();
    for step in steps {
        let nodes = |text| cast.only_nodes(Words(&words::split(text)?));
        if let Some(partners) = step.strip_prefix("with partners ") {
            line.partners = nodes(partners)?;
        } else if let Some(timer) = step.strip_prefix("after timer ") {
            line.earlier_timer = Some(timer.to_owned());
        } else if let Some(peer) = step.strip_prefix("about ") {
            line.about = nodes(peer)?.pop();
        } else {
            let source = SourceLine { number: 0, indent: 0, text: step.clone() };
            match actions::read(cast, &source)? {
                // Such a line can belong to a round.
                pick @ Statement::Action(Action::Partners { .. }) => return Ok(pick),
                Statement::Action(action) => line.actions.push(action),
                Statement::Expect(needed) if line.actions.is_empty() => line.before.push(needed),
                Statement::Expect(outcome) => line.after.push(outcome),
                Statement::Fate(fate) => line.fates.push(fate),
                _ => return Err("this is no action".to_owned()),
            }
        }
    }
    Ok(Statement::Action(Action::ByActor(Box::new(line))))
}
