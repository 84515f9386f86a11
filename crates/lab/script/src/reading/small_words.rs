//! Reads the small words of a first line as English, so that they do not become nodes: the "with"
//! of `paxos proposers P Q with acceptors A B C`, or the "of" of `raft cluster of 5`.
//!
//! Such a word is still a name in quotation marks, or if a later line uses it as a node.

use super::cast::Cast;
use super::lines::SourceLine;
use super::role_words::{is_role, is_used_as_node};
use super::words::{Gap, Word, Words};
use super::{first_line, forms, role_line};
use crate::base::wording::{is_name_or_plural, quoted};

/// These join two groups of nodes, like a comma.
const JOINERS: &str = "with|plus|also|then|including|as well as|along with|together with";
/// These can come before nodes or their role, and add nothing.
const FILLERS: &str = "the|an|of|on|for|over|among|between|across|called|named|cluster|has|have|\
    having|is|are|its|their|consisting|using|vs|versus|against";
/// These have a meaning that a first line cannot have.
const OTHERS: &str = "as|or|but|by|without|except|where|which|that|each|both|only";

/// A first line without its small words.
pub(super) struct Plain {
    /// `None` if it had none.
    pub(super) line: Option<SourceLine>,
    /// About a small word that has stayed as a name.
    pub(super) warning: Option<String>,
}

/// What is known about a first line.
struct Context<'a> {
    cast: &'a Cast<'a>,
    others: &'a [SourceLine],
    /// The words after the protocol.
    words: &'a [Word],
    roles: Vec<&'static str>,
}

/// Removes the small words from a line, which has these `words` after the protocol.
///
/// # Errors
/// If they introduce something other than nodes.
pub(super) fn remove(
    cast: &Cast<'_>,
    (first, others): (&SourceLine, &[SourceLine]),
    protocol: &[Word],
    words: &[Word],
) -> Result<Plain, String> {
    let may_be_small = |index: usize| {
        [JOINERS, FILLERS, OTHERS, "a"].iter().any(|it| Words(&words[index..]).take(it))
    };
    if !(0..words.len()).any(may_be_small) {
        return Ok(Plain { line: None, warning: None });
    }
    let context = Context { cast, others, words, roles: role_line::names(cast) };
    let (mut rest, mut kept) = (Words(words), Vec::<Word>::new());
    let (mut gap, mut warning) = (Gap::Space, None);
    while let Some(word) = rest.0.first() {
        gap = gap.max(word.gap);
        if let Some(after) = context.after(JOINERS, rest).filter(|it| !it.is_empty()) {
            context.check_joined(&kept, rest, after)?;
            (rest, gap) = (after, Gap::Comma);
        } else if let Some(after) = context.after_filler(&kept, rest) {
            rest = after;
        } else {
            warning = warning.or(context.doubt(rest)?);
            let mut name = word.clone();
            name.gap = std::mem::replace(&mut gap, Gap::Space);
            kept.push(name);
            rest.next();
        }
    }
    let line = (kept.len() < words.len())
        .then(|| SourceLine { text: Words(protocol).text() + &written(&kept), ..*first });
    Ok(Plain { line, warning })
}

/// Words with what separates them. The first one has only a space before it.
fn written(words: &[Word]) -> String {
    let write = |(index, word): (usize, &Word)| {
        let gap = match word.gap {
            Gap::Comma | Gap::Bracket if index > 0 => ", ",
            Gap::And if index > 0 => " and ",
            _ => " ",
        };
        [gap, &forms::written(std::slice::from_ref(word))].concat()
    };
    words.iter().enumerate().map(write).collect()
}

fn is_lowercase(word: &Word) -> bool {
    word.unquoted().is_some_and(|text| text.bytes().all(|it| it.is_ascii_lowercase() || it == b'_'))
}

impl Context<'_> {
    /// The words after one of these phrases, unless that is a node.
    fn after<'w>(&self, phrases: &str, mut words: Words<'w>) -> Option<Words<'w>> {
        let first = words.0.first().filter(|word| is_lowercase(word) || word.is("with"))?;
        let is_node = || !first_line::is_keyword(first) && is_used_as_node(first, self.others);
        (words.take(phrases) && !is_node()).then_some(words)
    }

    fn is_role(&self, word: &Word) -> bool {
        let is_own = |text: &str| {
            let starts = |role: &&str| role.split([' ', '-']).next() == Some(text);
            self.roles.iter().any(|role| is_name_or_plural(text, role) || starts(role))
        };
        is_role(word) || word.unquoted().is_some_and(is_own)
    }

    /// Whether a word is neither a role nor a small word.
    fn is_name(&self, word: &Word) -> bool {
        let alone = Words(std::slice::from_ref(word));
        !self.is_role(word) && ![JOINERS, FILLERS, OTHERS, "a"].iter().any(|it| alone.are(it))
    }

    /// Whether the names are written differently from small words, unlike in `raft us eu as`.
    fn do_names_stand_out(&self) -> bool {
        self.words.iter().filter(|word| self.is_name(word)).all(|word| !is_lowercase(word))
    }

    /// The words after a filler, which comes before a role or the first name of a group.
    fn after_filler<'w>(&self, kept: &[Word], words: Words<'w>) -> Option<Words<'w>> {
        let (first, rest) = words.0.split_first()?;
        let is_before_role = matches!(rest, [role, _, ..] if self.is_role(role));
        if first.text == "a" {
            // "expect a leader" looks as if it used a node, so only the other names can tell.
            let is_letter = |word: &Word| word.text.len() == 1 && is_lowercase(word);
            let is_before_noun = is_before_role || Words(rest).take("cluster");
            let has_letters = self.words.iter().any(|word| is_letter(word) && word.text != "a");
            let is_first_name = kept.last().is_some_and(|word| self.is_role(word));
            let is_article = is_letter(first) && is_before_noun && !has_letters && !is_first_name;
            return is_article.then_some(Words(rest));
        }
        let after = self.after(FILLERS, words).filter(|after| !after.is_empty())?;
        let is_before_names = kept.last().is_none_or(|word| self.is_role(word));
        let is_unmistakable = Words(words.0).take("the|called|named|among|between");
        let stands_out = is_unmistakable || self.do_names_stand_out();
        (stands_out && (is_before_role || is_before_names)).then_some(after)
    }

    /// Refuses `with pre_vote` and `with random partners`.
    fn check_joined(&self, kept: &[Word], all: Words<'_>, after: Words<'_>) -> Result<(), String> {
        let Some(next) = after.0.first().filter(|next| self.is_name(next)) else { return Ok(()) };
        let name = next.text.split('=').next().unwrap_or_default();
        let is_knob = next.unquoted().is_some() && first_line::has_knob(self.cast, name);
        let is_prose = is_lowercase(next)
            && next.number().is_none()
            && kept.iter().any(|word| self.is_name(word) && !is_lowercase(word));
        if (is_knob || is_prose) && !is_used_as_node(next, self.others) {
            return Err(format!(
                "{} is not understood: the first line has only the nodes and their roles, and a \
                 setting needs a line of its own that begins with “set”",
                quoted(&all.written())
            ));
        }
        Ok(())
    }

    /// The warning for a small word that stays as a name.
    fn doubt(&self, words: Words<'_>) -> Result<Option<String>, String> {
        let after = [JOINERS, FILLERS, OTHERS].iter().find_map(|it| self.after(it, words));
        let Some(mut after) = after.filter(|_| self.do_names_stand_out()) else { return Ok(None) };
        after.take("the|an|a");
        let word = quoted(words.first_text());
        match after.0.first().filter(|role| self.is_role(role)) {
            Some(role) if words.0[0].is("as") => Err(format!(
                "{word} is not understood; write the role {} before its nodes",
                quoted(&role.text)
            )),
            _ => Ok(Some(format!(
                "{word} is the name of a node here; leave it out, or put it in quotation marks"
            ))),
        }
    }
}
