//! Finds roles in the first line that the protocol does not take, so that they do not become the
//! names of nodes.

use super::cast::Cast;
use super::lines::SourceLine;
use super::role_line;
use super::words::{self, Gap, Word, Words};
use crate::base::wording::{is_name_or_plural, list, quoted};

/// What the field calls kinds of nodes. A word that is added here refuses scripts that played.
const ROLES: &str = "acceptor arbiter attacker backup balancer broker bus cache caller candidate \
    cell client cohort commander consumer coordinator database edge follower front-end gateway \
    general head host leader learner ledger leecher lieutenant manager master member mid middle \
    miner node non-voter observer origin participant peer phone player primary process producer \
    proposer proxy publisher reader receiver relay replica resolver root router secondary seeder \
    sender sequencer server service shard site slave spare stand-in standby store subscriber \
    supervisor tail traitor unit view-service voter website witness worker writer";

/// The words after which a line names a node.
const BEFORE_NODES: &str = "at to from crash restart pause resume cut partition | expect until if";

pub(super) fn is_role(word: &Word) -> bool {
    is_plural_role(word) || ROLES.split(' ').any(|role| word.is(role))
}

fn is_plural_role(word: &Word) -> bool {
    let text = word.unquoted().unwrap_or_default();
    ROLES.split(' ').any(|role| {
        let has_ending = is_name_or_plural(text, role) && text.ends_with(['s', 'S']);
        if role.ends_with('s') { word.is(&[role, "es"].concat()) } else { has_ending }
    })
}

/// The index of the protocol's group that a word names.
pub(super) fn group_of(cast: &Cast<'_>, word: &Word) -> Option<usize> {
    let mut groups = cast.vocabulary.groups.iter();
    groups.position(|group| word.is(group) || is_name_or_plural(group, &word.text))
}

/// Whether a word stands before these names as their role. In `Head Mid Tail` it does not, and in
/// `auditors D E` the small letters show that it does.
pub(super) fn heads(head: &Word, names: &[Word]) -> bool {
    let is_small = |word: &Word| word.text.bytes().all(|letter| letter.is_ascii_lowercase());
    let is_plural = head.unquoted().is_some_and(|text| text.len() > 3 && text.ends_with('s'));
    let Some(next) = names.first() else { return false };
    let stands_out = is_small(head) && !names.iter().any(is_small);
    is_plural_role(head)
        || is_role(head) && (stands_out || !is_role(next))
        || is_plural && stands_out
}

/// Whether a later line uses a word, spelled exactly like this, where a node belongs.
pub(super) fn is_used_as_node(name: &Word, lines: &[SourceLine]) -> bool {
    let lines = lines.iter().filter(|it| it.caption().is_none() && it.text.contains(&name.text));
    lines.filter_map(|line| words::split(&line.text).ok()).any(|words| {
        let names_it = |pair: &[Word]| {
            pair[1].text == name.text && BEFORE_NODES.split(' ').any(|it| pair[0].is(it))
        };
        words.first().is_some_and(|first| first.text == name.text) || words.windows(2).any(names_it)
    })
}

/// Checks the words after the protocol, and returns a warning if a name looks like a role.
///
/// # Errors
/// If a group of names between commas begins with a role that the protocol does not take.
pub(super) fn check(
    cast: &Cast<'_>,
    protocol: &str,
    words: &[Word],
    others: &[SourceLine],
) -> Result<Option<String>, String> {
    let is_stray = |word: &Word| group_of(cast, word).is_none() && !is_used_as_node(word, others);
    let groups = Vec::from_iter(words.chunk_by(|_, next| next.gap < Gap::Comma));
    let is_headed = |group: &[Word]| heads(&group[0], &group[1..]) && is_stray(&group[0]);
    if groups.len() > 1
        && let Some(group) = groups.iter().find(|group| is_headed(group))
    {
        // The protocol may well have the first role, and lack a later one.
        let roles = role_line::roles(cast);
        let is_unknown = |group: &&&[Word]| {
            is_headed(group) && role_line::take_role(&roles, &mut Words(group)).is_none()
        };
        let group = groups.iter().find(is_unknown).unwrap_or(group);
        return Err(refusal(cast, protocol, &group[0]));
    }
    let looks_like_role = |pair: &&[Word]| {
        let is_small = pair[0].text.starts_with(char::is_lowercase);
        let stands_out = is_small && pair[1].text.starts_with(char::is_uppercase);
        (is_plural_role(&pair[0]) || is_role(&pair[0]) && stands_out) && is_stray(&pair[0])
    };
    Ok(words.windows(2).find(looks_like_role).map(|pair| {
        format!(
            "{} is the name of a node here, not a role; leave it out, or put it in quotation marks",
            quoted(&pair[0].text)
        )
    }))
}

fn refusal(cast: &Cast<'_>, protocol: &str, role: &Word) -> String {
    let (role, groups) = (quoted(&role.text), cast.vocabulary.groups);
    if groups.is_empty() {
        let example = usual_nodes(cast).join(", ");
        return format!(
            "{protocol} has no {role} in the first line; write it like “{protocol} {example}”"
        );
    }
    let names = ["A B C", "D E F", "G"];
    let example = groups.iter().zip(names).map(|(group, names)| [group, " ", names].concat());
    let example = quoted(&[protocol, " ", &Vec::from_iter(example).join(", ")].concat());
    format!("{protocol} has no {role} in the first line; it has {}, as in {example}", list(groups))
}

/// The usual nodes of the protocol with their roles, such as `origin Origin, edges Edge1-Edge3`.
/// If all have the same role, these are only their names.
fn usual_nodes(cast: &Cast<'_>) -> Vec<String> {
    let all = role_line::classes(cast).unwrap_or_default();
    let mut classes = Vec::<&str>::new();
    for class in &all {
        if !classes.contains(class) {
            classes.push(class);
        }
    }
    let nodes = classes.iter().map(|class| {
        let (initial, rest) = class.split_at(1);
        let name = initial.to_ascii_uppercase() + &rest.replace('-', "");
        match (all.iter().filter(|it| *it == class).count(), classes.len()) {
            // Numbers in names would be taken for those that rank the nodes.
            (count, 1) if cast.vocabulary.phrasebook.rank.is_some() => count.to_string(),
            (count, 1) => format!("{name}1-{name}{count}"),
            (1, _) => format!("{class} {name}"),
            (count, _) => format!("{class}s {name}1-{name}{count}"),
        }
    });
    nodes.collect()
}
