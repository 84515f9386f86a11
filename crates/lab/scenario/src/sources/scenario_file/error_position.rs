//! Where in the text of a scenario file the part is that an error is about.

use super::spelling::stem;
use crate::PathStep;
use serde::de::IgnoredAny;
use std::collections::BTreeMap;
use std::ops::Range;
use toml::Spanned;
use toml::de::{DeTable, DeValue};

/// The line and the column, both from 1, of the last step of a path that is there in a TOML text.
pub(super) fn in_toml(text: &str, path: &[PathStep]) -> Option<(usize, usize)> {
    let root = DeTable::parse(text).ok()?;
    let mut found: Option<Range<usize>> = None;
    let mut table = Some(root.get_ref());
    let mut list = None;
    for step in path {
        let value: &Spanned<DeValue<'_>> = match step {
            PathStep::Key(key) => {
                let entries = table.into_iter().flat_map(DeTable::iter);
                let entries = entries.map(|entry| (&**entry.0.get_ref(), entry));
                let Some((name, value)) = find(key, entries) else { break };
                found = Some(name.span());
                value
            }
            PathStep::Item(item) => {
                let Some(value) = list.and_then(|list: &toml::de::DeArray<'_>| list.get(*item))
                else {
                    break;
                };
                found = Some(value.span());
                value
            }
        };
        (table, list) = (value.get_ref().as_table(), value.get_ref().as_array());
    }
    found.map(|span| line_and_column(text, span.start))
}

/// The same in a JSON text. Of an object only its values have a place.
pub(super) fn in_json(text: &str, path: &[PathStep]) -> Option<(usize, usize)> {
    let mut part: &str = text;
    for step in path {
        let next = match step {
            PathStep::Key(key) => {
                let entries = entries_of(part);
                find(key, entries.iter().map(|(key, value)| (&**key, *value)))
            }
            PathStep::Item(item) => parts_after('[', part).get(*item).copied(),
        };
        let Some(next) = next else { break };
        part = next;
    }
    let start = part.as_ptr() as usize - text.as_ptr() as usize;
    (start > 0).then(|| line_and_column(text, start))
}

/// The texts of the values of an object of JSON, by their keys.
fn entries_of(object: &str) -> BTreeMap<String, &str> {
    let parts = parts_after('{', object);
    let mut entries = BTreeMap::new();
    for [key, value] in parts.as_chunks().0 {
        entries.extend(serde_json::from_str(key).ok().map(|key| (key, *value)));
    }
    entries
}

/// The texts of the items of a list, or of the keys and values of an object in turn; none if the
/// JSON begins with another bracket.
fn parts_after(bracket: char, json: &str) -> Vec<&str> {
    let mut parts = Vec::new();
    let mut rest = json.trim_start().strip_prefix(bracket);
    while let Some(text) = rest.map(str::trim_start) {
        let mut values = serde_json::Deserializer::from_str(text).into_iter::<IgnoredAny>();
        let Some(Ok(_)) = values.next() else { break };
        let (part, after) = text.split_at(values.byte_offset());
        parts.push(part);
        rest = after.trim_start().strip_prefix([',', ':']);
    }
    parts
}

/// The entry with this key, or else with another spelling of it.
fn find<'a, T>(key: &str, entries: impl Iterator<Item = (&'a str, T)>) -> Option<T> {
    let wanted = stem(key);
    let alike = entries.filter(|(written, _)| stem(written) == wanted);
    alike.min_by_key(|(written, _)| *written != key).map(|(_, entry)| entry)
}

pub(super) fn line_and_column(text: &str, at: usize) -> (usize, usize) {
    let before = &text[..text.floor_char_boundary(at)];
    let line = before.matches('\n').count() + 1;
    let column = before.rsplit('\n').next().unwrap_or("").chars().count() + 1;
    (line, column)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn path(steps: &[&str]) -> Vec<PathStep> {
        let step = |step: &&str| match step.parse() {
            Ok(item) => PathStep::Item(item),
            Err(_) => PathStep::Key((*step).to_owned()),
        };
        steps.iter().map(step).collect()
    }

    #[test]
    fn a_part_is_found_however_it_is_written() {
        let text = "seed = 1\nload = { every_us = 5 }\n\n[[inputs]]\nat_us = 1\n\n[[inputs]]\n\
                    at_us = 2\n  request = { put = \"x\" }\n[disks.n1]\nlog = [\n  1,\n  2,\n]\n";
        for (steps, place) in [
            (&["seed"][..], (1, 1)),
            (&["load", "every_us"], (2, 10)),
            (&["inputs", "0"], (4, 1)),
            (&["inputs", "1"], (7, 1)),
            (&["inputs", "1", "request", "put"], (9, 15)),
            (&["inputs", "1", "request", "value"], (9, 3)),
            (&["disks", "n1", "log", "1"], (13, 3)),
        ] {
            assert_eq!(in_toml(text, &path(steps)), Some(place), "{steps:?}");
        }
        assert_eq!(in_toml(text, &path(&["nowhere"])), None);
    }

    #[test]
    fn a_part_of_json_is_found_too() {
        let text = "{\n  \"seed\": 1,\n  \"inputs\": [\n    { \"at_us\": 5 },\n    \
                    { \"at_us\": -5 }\n  ]\n}";
        assert_eq!(in_json(text, &path(&["inputs", "1", "at_us"])), Some((5, 16)));
        assert_eq!(in_json(text, &path(&["inputs", "1", "node"])), Some((5, 5)));
        assert_eq!(in_json(text, &path(&["nowhere"])), None);
    }

    #[test]
    fn brackets_and_commas_in_texts_do_not_divide_json() {
        let text = r#" {"a\"]": [",:}" ,[], 1.5,{}] , "b" :null}"#;
        assert_eq!(
            parts_after('{', text),
            [r#""a\"]""#, r#"[",:}" ,[], 1.5,{}]"#, "\"b\"", "null"]
        );
        assert_eq!(in_json(text, &path(&["a\"]", "3"])), Some((1, 27)));
        assert_eq!(in_json(text, &path(&["a\"]", "1", "0"])), Some((1, 19)));
        assert_eq!(in_json(text, &path(&["0"])), None);
    }
}
