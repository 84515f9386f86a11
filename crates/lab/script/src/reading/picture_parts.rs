//! Reads what `point at` can name in the picture, whatever has happened in the run: `the link from
//! A to B`, `votes inside A`, `A in the figure`.

use super::cast::Cast;
use super::naming::take_node;
use super::words::Words;

/// The target as a scenario writes it; `None` if the words name no part of the picture.
pub(super) fn read(cast: &Cast<'_>, mut words: Words<'_>) -> Option<Result<String, String>> {
    if words.are("every client|all clients") {
        return Some(Ok("client".to_owned()));
    }
    if let [client, number] = words.0
        && let Some(number) = number.number().filter(|_| client.is("client"))
    {
        return Some(checked(cast, format!("c{number}")));
    }
    if let Some(part) = read_part(cast, words) {
        return Some(part);
    }
    let mark = if words.take("the words") { ":" } else { "#" };
    let is_literal = mark == ":" || words.take("the label");
    let is_name = !is_literal && words.take("the name");
    let label = match is_name {
        true => take_node(cast, &mut words).ok()?.to_string(),
        false => words.next()?.text.clone(),
    };
    let part = if words.take("inside") {
        take_node(cast, &mut words).and_then(|node| words.finish(node.to_string()))
    } else {
        words.take("in|on|of").then_some(())?;
        read_part(cast, words)?
    };
    Some(part.and_then(|part| checked(cast, [&part, mark, &label].concat())))
}

fn read_part(cast: &Cast<'_>, mut words: Words<'_>) -> Option<Result<String, String>> {
    if words.are("the figure|the premise") {
        return Some(Ok(words.0[1].text.to_ascii_lowercase()));
    }
    if words.take("the link|the links") {
        return Some(read_links(cast, words));
    }
    let node = take_node(cast, &mut words).ok()?;
    words.are("in the figure").then(|| Ok(format!("figure.{node}")))
}

fn read_links(cast: &Cast<'_>, mut words: Words<'_>) -> Result<String, String> {
    let mut end = |keyword| match words.take(keyword) {
        true => take_node(cast, &mut words).map(|node| node.to_string()),
        false => Ok("*".to_owned()),
    };
    let way = [end("from")?, end("to")?].join(">");
    words.finish(way)
}

fn checked(cast: &Cast<'_>, target: String) -> Result<String, String> {
    cast.lab.check_target(&target, cast.names.len()).map(|()| target)
}
