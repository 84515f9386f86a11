//! Compiles Fluent messages into one text that needs no parser, for build scripts.

use fluent_syntax::ast::{
    Entry, Expression, InlineExpression, Message, Pattern, PatternElement, VariantKey,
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
        add(&text, &wanted, &mut messages).unwrap_or_else(|error| panic!("{file:?}: {error}"));
    }
    messages
}

/// The same for all messages of one file's text.
///
/// # Errors
/// The first mistake, with its line.
pub fn parse(text: &str) -> Result<BTreeMap<String, String>, String> {
    let mut messages = BTreeMap::new();
    add(text, |_| true, &mut messages).map(|()| messages)
}

fn add(
    text: &str,
    wanted: impl Fn(&str) -> bool,
    messages: &mut BTreeMap<String, String>,
) -> Result<(), String> {
    let at = |offset: usize, cause: String| {
        let line = text.bytes().take(offset).filter(|byte| *byte == b'\n').count() + 1;
        format!("line {line}: {cause}")
    };
    // An open brace is noticed only in a later line, so the error is placed at its message.
    let resource = fluent_syntax::parser::parse(text).map_err(|(_, errors)| {
        at(errors[0].slice.as_ref().unwrap_or(&errors[0].pos).start, errors[0].to_string())
    })?;
    for entry in resource.body {
        if let Entry::Message(message) = entry
            && wanted(message.id.name)
        {
            let offset = message.id.name.as_ptr().addr() - text.as_ptr().addr();
            add_message(&message, messages).map_err(|cause| at(offset, cause))?;
        }
    }
    Ok(())
}

fn add_message(
    message: &Message<&str>,
    messages: &mut BTreeMap<String, String>,
) -> Result<(), String> {
    let id = message.id.name;
    let pattern = message.value.as_ref().ok_or("a message needs a text")?;
    if messages.insert(id.to_owned(), text_of(pattern, 1)?).is_some() {
        return Err(format!("there are two messages {id}"));
    }
    for attribute in &message.attributes {
        messages.insert(format!("{id}-{}", attribute.id.name), text_of(&attribute.value, 1)?);
    }
    Ok(())
}

/// All messages as one text. Each is its id, a line feed, its pattern and `\0`.
pub fn write(messages: &BTreeMap<String, String>) -> String {
    messages.iter().map(|(id, pattern)| format!("{id}\n{pattern}\0")).collect()
}

/// Compiles all messages of these files into the file `name` of the build script's output.
pub fn compile(name: &str, files: &[impl AsRef<Path>]) {
    let files: Vec<PathBuf> = files.iter().map(|file| file.as_ref().to_owned()).collect();
    crate::write_output(name, &write(&read(&files, |_| true)));
}

/// A pattern as text: literal text and arguments in turn, separated by the control character of the
/// level. An argument is its name; a selection adds the key and the pattern of each variant,
/// separated by the control character of the next level, with `""` as the key of the default
/// variant. Patterns within patterns use higher levels, so that `str::split` finds all parts.
fn text_of(pattern: &Pattern<&str>, level: u8) -> Result<String, String> {
    // The separators stay below the line feed.
    if level >= 9 {
        return Err("selections are nested too deeply".to_owned());
    }
    let [part, variant] = [level, level + 1].map(char::from);
    let mut text = String::new();
    for element in &pattern.elements {
        match element {
            PatternElement::TextElement { value }
            | PatternElement::Placeable {
                expression: Expression::Inline(InlineExpression::StringLiteral { value }),
            } => {
                let is_mark = |letter: char| letter.is_control() && letter != '\n';
                if value.contains(is_mark) {
                    return Err(format!("{value:?} has a control character"));
                }
                text.push_str(value);
            }
            PatternElement::Placeable { expression: Expression::Inline(inline) } => {
                text.extend([&part.to_string(), argument(inline)?, &part.to_string()]);
            }
            PatternElement::Placeable { expression: Expression::Select { selector, variants } } => {
                text.push(part);
                text.push_str(argument(selector)?);
                for arm in variants {
                    let (VariantKey::Identifier { name: key }
                    | VariantKey::NumberLiteral { value: key }) = &arm.key;
                    text.push(variant);
                    text.push_str(if arm.default { "" } else { key });
                    text.push(variant);
                    text.push_str(&text_of(&arm.value, level + 2)?);
                }
                text.push(part);
            }
        }
    }
    Ok(text)
}

fn argument<'a>(inline: &InlineExpression<&'a str>) -> Result<&'a str, &'static str> {
    match inline {
        InlineExpression::VariableReference { id } => Ok(id.name),
        _ => Err("braces take a text in quotation marks, or an argument such as $node"),
    }
}
