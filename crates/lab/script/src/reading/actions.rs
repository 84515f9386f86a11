//! Reads the lines that decide the run: starting states, actions, fates and expectations.

use super::cast::{Cast, Who};
use super::lines::SourceLine;
use super::patterns::{self, Filled};
use super::statement::{Action, Fault, Statement};
use super::words::{self, Word, Words};
use super::{conditions, first_line, messages};
use crate::base::limits::{ROUNDS_MAX, WAIT_MAX};
use crate::base::vocabulary::Vocabulary;
use crate::base::wording::{list, quoted};
use faultline_kernel::BallotNumber;

/// Each fault with its words before the nodes, and after them.
const FAULTS: [(Fault, &str, &str); 5] = [
    (Fault::Crash, "crash", "crashes|crash|fails|fail"),
    (Fault::Restart, "restart", "restarts|restart|recovers|recover"),
    (Fault::Pause, "pause", "pauses|pause"),
    (Fault::Resume, "resume", "resumes|resume"),
    (Fault::LoseDisk, "erase the disk of", "loses its disk|lose their disks"),
];

/// The verbs with which a node picks partners, each with the knob that has to be on for it.
const PICKS: [(&str, Option<&str>); 3] = [
    ("picks|pick", None),
    ("tells|tell|pushes to|push to", Some("push")),
    ("asks|ask|pulls from|pull from", Some("pull")),
];

const TIMES_OUT: &str = "times out|time out|timeout|timeouts|runs out";

/// Whether a line is a setting, an expectation or an action that begins with a keyword.
pub(super) fn has_keyword(mut words: Words<'_>) -> bool {
    first_line::is_setting(words)
        || FAULTS.iter().any(|(_, command, _)| words.take(command))
        || words.take("expect|partition|isolate|heal|cut|deliver|wait|round|rounds")
        || words.take_number().is_some() && words.are("round|rounds")
}

/// Whether a line says what a node does. Without a protocol, only a timeout is known.
pub(super) fn has_predicate(vocabulary: Option<&Vocabulary>, words: Words<'_>) -> bool {
    let has = |phrases: &str| words.split_at(phrases).is_some();
    has(TIMES_OUT)
        || vocabulary.is_some_and(|vocabulary| {
            FAULTS.iter().any(|(.., verbs)| has(verbs))
                || vocabulary.has_partners && PICKS.iter().any(|(verbs, _)| has(verbs))
                || vocabulary.phrases.iter().any(|(phrases, _)| has(phrases))
        })
}

/// Whether a line begins like one of the protocol's requests.
pub(super) fn has_request(vocabulary: &Vocabulary, mut words: Words<'_>) -> bool {
    let verbs = vocabulary.requests.iter().filter_map(|(pattern, _)| pattern.split(' ').next());
    verbs.chain(["request"]).any(|verb| words.take(verb))
}

pub(super) fn read(cast: &Cast<'_>, line: &SourceLine) -> Result<Statement, String> {
    let words = words::split(&line.text)?;
    let mut words = Words(&words);
    if first_line::is_setting(words) {
        return Ok(Statement::Setting);
    }
    if words.take("expect that|expect") {
        words.take(":");
        return conditions::read(cast, words).map(Statement::Expect);
    }
    if let Some(action) = read_command(cast, words) {
        return action.map(Statement::Action);
    }
    if let Some((nodes, state)) = words.split_at(":") {
        return read_state(cast, nodes, state);
    }
    if let Some(fate) = messages::read_fate(cast, words) {
        return fate.map(Statement::Fate);
    }
    let (ballot, words) = without_ballot(cast, words)?;
    let (mut rest, words) = (Words(&words), Words(&words));
    let nodes = cast.take_nodes(&mut rest);
    let action = match nodes.is_empty() {
        true => read_request(cast, words, ballot),
        false => read_predicate(cast, nodes, rest, ballot),
    };
    action.map(Statement::Action)
}

/// Reads an action that begins with a keyword.
fn read_command(cast: &Cast<'_>, mut words: Words<'_>) -> Option<Result<Action, String>> {
    if let Some((fault, ..)) = FAULTS.iter().find(|(_, command, _)| words.take(command)) {
        return Some(cast.only_nodes(words).map(|nodes| Action::Fault(nodes, *fault)));
    }
    Some(if words.take("partition|isolate") {
        read_partition(cast, words)
    } else if words.are("heal|heal the network|heal the partition|heal all") {
        Ok(Action::Heal)
    } else if words.take("heal") {
        read_links(cast, words, false)
    } else if words.take("cut") {
        read_links(cast, words, true).or_else(|error| read_cut_off(cast, words, error))
    } else if words.take("deliver") {
        messages::read_selection(cast, words).map(Action::Deliver)
    } else if words.take("wait until") {
        conditions::read(cast, words).map(Action::WaitUntil)
    } else if words.take("wait for|wait") {
        cast.span(words).and_then(|span| match (1..=WAIT_MAX.0).contains(&span.0) {
            true => Ok(Action::Wait(span)),
            false => {
                Err(format!("a line waits more than 0 and at most {} s", WAIT_MAX.0 / 1_000_000))
            }
        })
    } else {
        return read_rounds(cast, words);
    })
}

fn read_partition(cast: &Cast<'_>, words: Words<'_>) -> Result<Action, String> {
    // In `A B - D E`, the dash may be meant as the border or as a range.
    let dash = words.0.iter().find(|word| word.text.trim_matches(['-', '~']).is_empty());
    let sides = Vec::from_iter(words.0.split(|word| word.is("|") || word.is("from")));
    if sides.len() == 1 && dash.is_some_and(|dash| cast.node(&dash.text).is_none()) {
        return Err("separate the sides with |, or write a range without spaces".to_owned());
    }
    let sides = sides.into_iter().map(|side| cast.only_nodes(Words(side)));
    sides.collect::<Result<_, _>>().map(Action::Partition)
}

/// Reads `off A` or `A off`, as the menu of a node says it. Other words keep their `error`.
fn read_cut_off(cast: &Cast<'_>, mut words: Words<'_>, error: String) -> Result<Action, String> {
    if words.take("off") || words.take_end("off") {
        cast.only_nodes(words).map(|side| Action::Partition(vec![side]))
    } else {
        Err(error)
    }
}

/// Reads `A from B C`, `A to B`, or just two nodes.
fn read_links(cast: &Cast<'_>, mut words: Words<'_>, is_cut: bool) -> Result<Action, String> {
    words.take("the link between|the link from|the link|link");
    let (one_way, both_ways) = (words.split_at("to"), words.split_at("from"));
    let (from, to) = match one_way.or(both_ways) {
        Some((from, to)) => (cast.only_nodes(from)?, cast.only_nodes(to)?),
        None => match cast.only_nodes(words)?[..] {
            [one, other] => (vec![one], vec![other]),
            _ => return Err("say which links are meant, as in “cut A from B C”".to_owned()),
        },
    };
    Ok(Action::Links { from, to, is_both_ways: one_way.is_none(), is_cut })
}

/// Reads `round` or `3 rounds`.
fn read_rounds(cast: &Cast<'_>, mut words: Words<'_>) -> Option<Result<Action, String>> {
    let count = words.take_number().unwrap_or(1);
    words.take("round|rounds").then_some(())?;
    words.take(":");
    Some(if !cast.vocabulary.has_partners {
        Err(format!("{} has no rounds; let a node time out, or wait", cast.about().id))
    } else if !(1..=ROUNDS_MAX).contains(&count) {
        Err(format!("a line has 1 to {ROUNDS_MAX} rounds"))
    } else {
        words.finish(Action::Rounds(count))
    })
}

fn read_state(
    cast: &Cast<'_>,
    nodes: Words<'_>,
    mut words: Words<'_>,
) -> Result<Statement, String> {
    let nodes = cast.only_nodes(nodes)?.into_iter().map(|who| match who {
        Who::Node(node) => Ok(vec![node]),
        Who::All => Ok(cast.nodes().collect()),
        Who::Leader => Err("there is no leader at the start"),
    });
    let nodes = nodes.collect::<Result<Vec<_>, _>>()?.concat();
    let (patterns, mut disk) = (cast.vocabulary.states, Filled::default());
    while !words.is_empty() || disk.value.is_null() {
        let read = patterns.iter().find_map(|pattern| disk.clone().and(cast, pattern, &mut words));
        let Some(read) = read.filter(|read| read.leader_keys.is_empty()) else {
            let forms = Vec::from_iter(patterns.iter().map(|it| quoted(&patterns::shown(it))));
            return Err(match forms.is_empty() {
                true => format!("{} has no starting states", cast.about().id),
                false => {
                    format!("a starting state has the parts {}; N is a whole number", list(&forms))
                }
            });
        };
        disk = read;
    }
    Ok(Statement::State(nodes, disk))
}

/// The number after `in ballot`, and the other words.
fn without_ballot(
    cast: &Cast<'_>,
    words: Words<'_>,
) -> Result<(Option<String>, Vec<Word>), String> {
    let Some((before, mut after)) = words.split_at("in ballot|with ballot|ballot") else {
        return Ok((None, words.0.to_vec()));
    };
    if cast.vocabulary.ballots.is_none() {
        return Err(format!("the ballots of {} cannot be numbered", cast.about().id));
    }
    let number = after.next().filter(|number| BallotNumber::parse(&number.text).is_some());
    let number = number.filter(|_| after.0.first().is_none_or(|next| next.is("at")));
    Ok((Some(number.ok_or(BallotNumber::FORMS)?.text.clone()), [before.0, after.0].concat()))
}

/// Reads what follows the nodes at the beginning of a line.
fn read_predicate(
    cast: &Cast<'_>,
    nodes: Vec<Who>,
    words: Words<'_>,
    ballot: Option<String>,
) -> Result<Action, String> {
    let rephrased = cast.rephrased(words);
    let mut rest = rephrased.as_deref().map_or(words, Words);
    if rest.take_end(TIMES_OUT) {
        rest.take_end("timer|timers");
        let timers: Vec<&str> = cast.about().timers.iter().map(|timer| timer.id).collect();
        let written = rest.text();
        let timer = match rest.is_empty() {
            true => cast.usual_timer(),
            false => cast.take_one_of(&mut rest, &timers).map(|index| timers[index]),
        };
        let timer = timer.ok_or_else(|| cast.unknown("timer", &written, &timers))?;
        return rest.finish(Action::TimeOut { nodes, timer, ballot });
    }
    if ballot.is_some() {
        return Err("only a request or a timeout starts a ballot".to_owned());
    }
    if let Some((fault, ..)) = FAULTS.iter().find(|(.., verbs)| rest.are(verbs)) {
        return Ok(Action::Fault(nodes, *fault));
    }
    if cast.vocabulary.has_partners
        && let Some((_, knob)) = PICKS.iter().find(|(verbs, _)| rest.take(verbs))
    {
        if let Some(knob) = knob.filter(|knob| cast.value_of(knob) == 0) {
            return Err(format!("{knob} is off; add the line “set {knob}”, or write “picks”"));
        }
        return Ok(Action::Partners { nodes, partners: cast.only_nodes(rest)? });
    }
    Err(format!(
        "{} is neither a node nor what a node can do, such as “times out” or “crashes”; to check \
         something, begin the line with “expect”",
        quoted(&words.text())
    ))
}

pub(super) fn read_request(
    cast: &Cast<'_>,
    words: Words<'_>,
    ballot: Option<String>,
) -> Result<Action, String> {
    let last_at = words.0.iter().rposition(|word| word.is("at"));
    let what = Words(&words.0[..last_at.unwrap_or(words.0.len())]);
    let requests = cast.vocabulary.requests;
    let request = requests.iter().find_map(|(pattern, request)| {
        let mut rest = what;
        Filled::of(request).and(cast, pattern, &mut rest).filter(|_| rest.is_empty())
    });
    if request.is_none() && !what.are("request") {
        return Err(not_understood(cast, words));
    }
    if let Some(request) = request.as_ref().filter(|request| request.leader_keys.is_empty()) {
        check_values(cast, what, request)?;
    }
    let nodes = match last_at {
        Some(at) => cast.only_nodes(Words(&words.0[at + 1..]))?,
        None if cast.has_leaders() => vec![Who::Leader],
        None => {
            let example = [&what.text(), " at ", &cast.names[0]].concat();
            return Err(format!("say which node is asked, as in {}", quoted(&example)));
        }
    };
    Ok(Action::Request { nodes, request, ballot })
}

/// A pattern takes any word, where the protocol may take only some.
fn check_values(cast: &Cast<'_>, words: Words<'_>, request: &Filled) -> Result<(), String> {
    let id = cast.about().id;
    let Some(examples) = cast.lab.examples_instead(id, &request.value) else { return Ok(()) };
    let examples = examples.iter().filter_map(|example| patterns::request_words(cast, example));
    Err(format!(
        "a name or a value in {} is too long for {id}, or of the wrong kind; it takes requests \
         such as {}",
        quoted(&words.text()),
        list(&Vec::from_iter(examples.map(|example| quoted(&example))))
    ))
}

/// The error of a line that begins with no node and no keyword.
fn not_understood(cast: &Cast<'_>, words: Words<'_>) -> String {
    let first = words.first_text();
    if first.strip_suffix('.').is_some_and(|number| number.parse::<u32>().is_ok()) {
        return format!("the lines of a script have no numbers; remove {}", quoted(first));
    }
    let forms = cast.vocabulary.requests.iter().map(|(pattern, _)| patterns::shown(pattern));
    let forms: Vec<String> = forms.map(|form| quoted(&[&form, " at NODE"].concat())).collect();
    let begins_alike = |form: &&String| {
        form.split(['“', ' ']).nth(1).is_some_and(|verb| verb.eq_ignore_ascii_case(first))
    };
    let alike: Vec<&String> = forms.iter().filter(begins_alike).collect();
    if !alike.is_empty() {
        return format!("this request is written {}, where N is a number", list(&alike));
    }
    if words.split_at("times out|time out|crashes|restarts").is_some() {
        return cast.no_node(words);
    }
    format!(
        "{} is no node, keyword or request; the nodes are {}, and {} has {}",
        quoted(first),
        list(&cast.names),
        cast.about().id,
        list(&forms)
    )
}
