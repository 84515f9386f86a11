//! The part of a target behind `#`: the id of a label, and some of its arguments, as in
//! `entry(key=x,value=2)`. An id or a value that has a comma or a bracket stands in single quotes.

const QUOTE: char = '\'';
/// How deeply labels may be within labels.
pub(crate) const DEPTH_MAX: u8 = 4;

/// An id with the arguments that a label must have.
pub(crate) struct Selector<'a> {
    id: &'a str,
    /// Each with its name, or without one for any argument.
    pub(crate) arguments: Vec<(Option<&'a str>, Selector<'a>)>,
}

impl<'a> Selector<'a> {
    pub(crate) fn parse(written: &'a str) -> Option<Self> {
        let mut rest = written;
        Self::read(&mut rest, DEPTH_MAX).filter(|_| rest.is_empty())
    }

    /// Reads one from the beginning of `rest`.
    fn read(rest: &mut &'a str, depth: u8) -> Option<Self> {
        let id = match skip(rest, QUOTE) {
            true => {
                let quoted = until(rest, &[QUOTE]);
                skip(rest, QUOTE).then_some(quoted)?
            }
            false => until(rest, &['(', ')', ',', QUOTE]).trim(),
        };
        let mut arguments = Vec::new();
        if skip(rest, '(') {
            while arguments.is_empty() || skip(rest, ',') {
                let mut behind_name = *rest;
                let name = until(&mut behind_name, &['=', '(', ')', ',', QUOTE]).trim();
                let name = skip(&mut behind_name, '=').then_some(name);
                if name.is_some() {
                    *rest = behind_name;
                }
                arguments.push((name, Self::read(rest, depth.checked_sub(1)?)?));
            }
            skip(rest, ')').then_some(())?;
        }
        (!id.is_empty()).then_some(Self { id, arguments })
    }

    /// Whether this is its id. A quote within a value cannot be written, so it does not count.
    pub(crate) fn has_id(&self, id: &str) -> bool {
        self.id.chars().eq(id.chars().filter(|letter| *letter != QUOTE))
    }

    /// Whether it is just this value.
    pub(crate) fn is_value(&self, value: &str) -> bool {
        self.arguments.is_empty() && self.has_id(value)
    }
}

/// An id or a value as it is written in a target.
pub(crate) fn quoted(value: &str) -> String {
    let value = value.replace(QUOTE, "");
    let needs_quotes = value.contains(['(', ')', ',']) || value.trim() != value;
    if needs_quotes { format!("'{value}'") } else { value }
}

/// Takes this sign from the beginning of `rest`, if it stands there.
fn skip(rest: &mut &str, sign: char) -> bool {
    let behind = rest.trim_start().strip_prefix(sign);
    *rest = behind.unwrap_or(rest);
    behind.is_some()
}

/// Takes all before the first of these signs from `rest`.
fn until<'a>(rest: &mut &'a str, signs: &[char]) -> &'a str {
    let (taken, behind) = rest.split_at(rest.find(signs).unwrap_or(rest.len()));
    *rest = behind;
    taken
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn arguments_have_names_values_and_arguments_of_their_own() {
        let selector =
            Selector::parse("entry(command=x=2, 'a, b', by=vote(term=3))").expect("sound");
        let [(Some("command"), command), (None, list), (Some("by"), vote)] =
            &selector.arguments[..]
        else {
            panic!("it has three arguments");
        };
        assert!(selector.has_id("entry") && command.is_value("x=2") && list.is_value("a, b"));
        assert!(vote.has_id("vote") && !vote.is_value("vote"));
    }

    #[test]
    fn what_is_incomplete_or_too_deep_is_refused() {
        for written in ["", "a(", "a()", "a(b", "a(b,)", "a)", "a(b)c", "'a", "a(b(c(d(e(f)))))"] {
            assert!(Selector::parse(written).is_none(), "{written}");
        }
    }
}
