//! Compiles Fluent messages into one text that needs no parser, for build scripts.

use fluent_syntax::ast::{
    Entry, Expression, InlineExpression, Pattern, PatternElement, VariantKey,
};
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

/// Makes cargo run the build script again when this file changes.
pub fn rerun_if_changed(path: &Path) {
    println!("cargo:rerun-if-changed={}", path.display());
}

/// The patterns of the messages in these files whose ids are wanted, by id. An attribute is a
/// message of its own: `.article` of `echo-message-ask` is `echo-message-ask-article`.
pub fn read(files: &[PathBuf], wanted: impl Fn(&str) -> bool) -> BTreeMap<String, String> {
    let mut messages = BTreeMap::new();
    for file in files {
        rerun_if_changed(file);
        let Ok(text) = fs::read_to_string(file) else {
            continue;
        };
        let resource = fluent_syntax::parser::parse(text.as_str())
            .unwrap_or_else(|(_, errors)| panic!("{file:?}: {errors:?}"));
        for entry in resource.body {
            let Entry::Message(message) = entry else {
                continue;
            };
            if !wanted(message.id.name) {
                continue;
            }
            let id = message.id.name;
            let pattern = message.value.expect("a message has a value");
            let earlier = messages.insert(id.to_owned(), text_of(&pattern, 1));
            assert!(earlier.is_none(), "{file:?}: there are two messages {id}");
            for attribute in message.attributes {
                let id = format!("{id}-{}", attribute.id.name);
                messages.insert(id, text_of(&attribute.value, 1));
            }
        }
    }
    messages
}

/// All messages as one text. Each is its id, a line feed, its pattern and `\0`.
pub fn write(messages: &BTreeMap<String, String>) -> String {
    messages.iter().map(|(id, pattern)| format!("{id}\n{pattern}\0")).collect()
}

/// A pattern as text: literal text and arguments in turn, separated by the control character of the
/// level. An argument is its name; a selection adds the key and the pattern of each variant,
/// separated by the control character of the next level, with `""` as the key of the default
/// variant. Patterns within patterns use higher levels, so that `str::split` finds all parts.
fn text_of(pattern: &Pattern<&str>, level: u8) -> String {
    assert!(level < 9, "the separators stay below the line feed");
    let [part, variant] = [level, level + 1].map(char::from);
    let mut text = String::new();
    for element in &pattern.elements {
        match element {
            PatternElement::TextElement { value }
            | PatternElement::Placeable {
                expression: Expression::Inline(InlineExpression::StringLiteral { value }),
            } => {
                let is_mark = |letter: char| letter.is_control() && letter != '\n';
                assert!(!value.contains(is_mark), "{value:?} has a control character");
                text.push_str(value);
            }
            PatternElement::Placeable { expression: Expression::Inline(inline) } => {
                text.extend([&part.to_string(), argument(inline), &part.to_string()]);
            }
            PatternElement::Placeable { expression: Expression::Select { selector, variants } } => {
                text.push(part);
                text.push_str(argument(selector));
                for arm in variants {
                    let (VariantKey::Identifier { name: key }
                    | VariantKey::NumberLiteral { value: key }) = &arm.key;
                    text.push(variant);
                    text.push_str(if arm.default { "" } else { key });
                    text.push(variant);
                    text.push_str(&text_of(&arm.value, level + 2));
                }
                text.push(part);
            }
        }
    }
    text
}

fn argument<'a>(inline: &InlineExpression<&'a str>) -> &'a str {
    match inline {
        InlineExpression::VariableReference { id } => id.name,
        _ => panic!("a pattern may have texts, arguments and selections of arguments"),
    }
}
