//! The promises, votes and requests of Paxos as text.

use super::keys::{Key, plain};
use super::rows::{self, Row, is_out_of_series};
use super::words::{is_blank, is_unknown, starts_with_digit, unescaped};
use super::{about, note_on_unused, prepared};
use crate::state::{Acceptor, BALLOT_MAX, Ballot, Ballots, NODES_MAX, Presence, Proposer};
use crate::texts::text;
use faultline_kernel::ShortText;
use faultline_scenario::{Error, quoted};

/// How many proposers there are if a text lists none.
const USUAL_PROPOSERS: usize = 2;
/// How many different values the clients of one proposer may request.
const WISHES_MAX: usize = 9;
/// How the name of a proposer may begin.
const PROPOSER: [&str; 4] = ["proposer", "proponente", "提议者", "提案者"];
/// The fields that may have the ballot or the value of a vote.
const OF_VOTE: [Option<Key>; 4] = [None, Some(Key::Accepted), Some(Key::Ballot), Some(Key::Value)];

/// The table, and notes on what was assumed or left out.
pub(crate) fn read(text: &str) -> Result<(Ballots, Vec<String>), Error> {
    let (rows, mut unused) = rows::read(&with_letters_as_keys(&prepared(text)?))?;
    let (mut table, mut notes) = (Ballots::default(), Vec::new());
    for row in &rows {
        if row.is_bare() && !row.name.is_empty() && !row.proposes() && is_out_of_series(row, &rows)
        {
            return Err(row.locate(&about("ask-read-acceptor-or-other", row.text.trim())));
        }
        add(&mut table, row).map_err(|error| row.locate(&error))?;
        if is_list_of_messages(row) {
            unused.extend(row.all(&[None]).into_iter().filter(|it| is_idle(it)).map(str::to_owned));
        }
        if row.words.is_empty() && row.presence != Presence::Up {
            notes.push(text!("ask-note-no-vote", acceptor = row.name.as_str()));
        }
    }
    notes.extend(rows.iter().any(Row::is_leader).then(|| text!("ask-note-leader")));
    notes.extend(note_on_unused(unused));
    if table.proposers.is_empty() {
        table.proposers.resize(USUAL_PROPOSERS, Proposer::default());
    }
    add_named_proposers(&mut table);
    Ok((table, notes))
}

/// `n` and `v` are keys only in `n=3` and `v=X`, because they are also names and values.
fn with_letters_as_keys(text: &str) -> String {
    let spelled_out = |part: &str| match part.split_at_checked(2) {
        Some(("n=", rest)) => format!("ballot {rest}"),
        Some(("v=", rest)) => format!("value {rest}"),
        _ => part.to_owned(),
    };
    text.split_inclusive([' ', ',', ':', '(', '{', '[', '<']).map(spelled_out).collect()
}

/// Ballot `3.4` needs a fourth proposer.
pub(crate) fn add_named_proposers(table: &mut Ballots) {
    let count = table.proposers.len().max(table.last_named_proposer().unwrap_or(0));
    table.proposers.resize(count, Proposer::default());
}

fn add(table: &mut Ballots, row: &Row) -> Result<(), Error> {
    if let [first, second] = row.all(&[Some(Key::Quorums)])[..] {
        let size = |word: &str| word.parse().map_err(|_| about("ask-read-unexpected", word));
        table.quorums = [size(first)?, size(second)?];
        return row.allow(&[Key::Quorums]);
    }
    row.allow(&[Key::Promised, Key::Accepted, Key::Ballot, Key::Value, Key::Tried, Key::Wants])?;
    let (proposes, accepts, presence) = (row.proposes(), row.votes(), row.presence);
    if accepts && PROPOSER.iter().any(|word| plain(&row.name).starts_with(word)) {
        return Err(Error::new(text!("ask-read-proposer")));
    }
    if accepts {
        let name = row.own_name(&format!("A{}", table.acceptors.len() + 1));
        table.acceptors.push(Acceptor { name, presence, ..acceptor(row)? });
    }
    if proposes {
        let usual = format!("P{}", table.proposers.len() + 1);
        let wanted = row.all(&[Some(Key::Wants)]).into_iter().filter(|word| !is_blank(word));
        table.proposers.push(Proposer {
            name: if accepts { String::new() } else { row.own_name(&usual) },
            tried: ballot(row.one(Key::Tried)?)?,
            wants: wishes(wanted.map(unescaped))?,
            presence,
        });
    }
    Ok(())
}

/// Without keys, the words are the promise, or the ballot and the value, or all three.
fn acceptor(row: &Row) -> Result<Acceptor, Error> {
    if is_list_of_messages(row) {
        return after_messages(&row.all(&[None]));
    }
    let (mut promised, mut vote) = (row.one(Key::Promised)?, row.all(&OF_VOTE));
    if row.words.iter().all(|it| it.0.is_none())
        && vote.first().is_some_and(|first| vote.len() > 1 || !is_blank(first))
        && (vote.len() != 2 || is_blank(vote[1]))
    {
        promised = vote.remove(0);
    }
    vote.retain(|word| !is_blank(word));
    let accepted = match vote[..] {
        [] | ["0" | "-1"] => None,
        [half] => return Err(about("ask-read-half-vote", half)),
        [first, second] => {
            let is_value_first = !starts_with_digit(first)
                || row.all(&[Some(Key::Ballot)]) == [second]
                || row.all(&[Some(Key::Value), None]) == [first];
            let (number, word) = if is_value_first { (second, first) } else { (first, second) };
            let number = ballot(number)?.filter(|it| it.round > 0).ok_or_else(|| no_ballot(number));
            Some((number?, value(&unescaped(word))?))
        }
        [_, _, third, ..] => return Err(about("ask-read-unexpected", third)),
    };
    Ok(Acceptor { promised: ballot(promised)?, accepted, ..Acceptor::default() })
}

/// The ballot of a Prepare such as `p10`, or the ballot and the value of an Accept such as `a10X`.
fn message(word: &str) -> Option<(&str, Option<&str>)> {
    let rest = word.strip_prefix(['p', 'P', 'a', 'A']).filter(|rest| starts_with_digit(rest))?;
    let value = rest.trim_start_matches(|it: char| it.is_ascii_digit() || it == '.');
    let is_accept = word.starts_with(['a', 'A']);
    (is_accept != value.is_empty())
        .then(|| (&rest[..rest.len() - value.len()], is_accept.then_some(value)))
}

/// Whether a word is like `a10X`. `p1` could also be the name of a server.
pub(super) fn is_accept(word: &str) -> bool {
    message(word).is_some_and(|(_, value)| value.is_some())
}

fn is_list_of_messages(row: &Row) -> bool {
    row.words.iter().all(|it| it.0.is_none())
        && row.words.first().is_some_and(|it| message(&it.1).is_some())
}

/// Neither a crash nor the news of a decision, such as `dX`, changes a disk. `a12?` is the Accept
/// that the question asks for, so it has not arrived yet.
fn is_idle(word: &str) -> bool {
    word.starts_with('d') || word.ends_with('?') || word == "crash"
}

/// An acceptor that has received these messages, and refused those below its promise.
fn after_messages(words: &[&str]) -> Result<Acceptor, Error> {
    let mut acceptor = Acceptor::default();
    for word in words.iter().filter(|word| !is_idle(word) && !is_blank(word)) {
        let (number, proposed) = message(word).ok_or_else(|| about("ask-read-unexpected", word))?;
        let number = ballot(number)?.filter(|it| it.round > 0).ok_or_else(|| no_ballot(number))?;
        if Some(number) >= acceptor.promised {
            acceptor.promised = Some(number);
            if let Some(proposed) = proposed {
                acceptor.accepted = Some((number, value(proposed)?));
            }
        }
    }
    Ok(acceptor)
}

/// `5` or `5.1`; `None` if it is unknown, and 0 if there is none.
pub(crate) fn ballot(word: &str) -> Result<Option<Ballot>, Error> {
    if is_blank(word) || matches!(word, "0" | "-1") {
        return Ok((!is_unknown(word)).then_some(Ballot::whole(0)));
    }
    let number = |digits: &str, max: u32| {
        digits.parse().ok().filter(|it| (1..=max).contains(it)).ok_or_else(|| no_ballot(word))
    };
    // The number pad of many languages has a comma instead of a dot.
    let (round, proposer) = word.split_once(['.', ',']).unzip();
    Ok(Some(Ballot {
        round: number(round.unwrap_or(word), BALLOT_MAX)?,
        proposer: proposer.map(|digits| number(digits, NODES_MAX as u32)).transpose()?,
    }))
}

fn no_ballot(word: &str) -> Error {
    let text = quoted(word);
    Error::new(text!("ask-read-ballot", text = text, max = BALLOT_MAX, proposers = NODES_MAX))
}

pub(crate) fn value(word: &str) -> Result<String, Error> {
    match word.len() {
        1..=ShortText::MAX => Ok(word.to_owned()),
        _ => Err(Error::new(text!("ask-read-value", text = quoted(word), max = ShortText::MAX))),
    }
}

/// The different values among these.
pub(crate) fn wishes(words: impl Iterator<Item = String>) -> Result<Vec<String>, Error> {
    let mut values = Vec::new();
    for word in words {
        if !values.contains(&word) {
            values.push(value(&word)?);
        }
        if values.len() > WISHES_MAX {
            return Err(Error::new(text!("ask-read-wishes", max = WISHES_MAX)));
        }
    }
    Ok(values)
}
