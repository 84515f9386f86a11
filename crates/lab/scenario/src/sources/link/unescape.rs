//! Undoes what mail programs, course systems and redirecting services do to the text of a link.

use super::PARAMETERS;
use percent_encoding::percent_decode_str;
use quoted_printable::ParseMode;

/// How often a link may have been encoded.
const LAYERS_MAX: usize = 4;

/// What HTML and JSON make of the characters of a link, and of those around it.
const MARKUP: [(&str, &str); 12] = [
    ("&amp;", "&"),
    ("&AMP;", "&"),
    ("\\u0026", "&"),
    ("&shy;", ""),
    ("\\u003d", "="),
    ("&quot;", "\""),
    ("&lt;", "<"),
    ("&gt;", " "),
    ("&nbsp;", " "),
    ("<wbr>", ""),
    ("<br>", " "),
    ("<br/>", " "),
];

/// Version 3 of Proofpoint's URL Defense writes `*` for `#`, and ends the address with `__;`.
const URL_DEFENSE: [(&str, &str); 7] = [
    ("*p=", "#p="),
    ("*s1=", "#s1="),
    ("*c=", "#c="),
    ("*k1=", "#k1="),
    ("*course=", "#course="),
    ("*tour=", "#tour="),
    ("__;", "\""),
];

/// The text without any encoding. Where it had line breaks, spaces or the marks of a quoted mail,
/// it has one space: whether the link goes on after that is for the caller to find out.
pub(super) fn unescape(text: &str) -> String {
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"#&=-_".contains(&byte);
    if text.bytes().all(is_plain) && !text.contains("3D") {
        return text.to_owned();
    }
    let mut text = join_lines(&without_markup(text));
    if is_quoted_printable(&text) {
        text = from_quoted_printable(&text);
    }
    if text.contains("/v2/url?u=") {
        // Version 2 of URL Defense writes `-` for `%`.
        text = replace_all(&text, &[("-", "%")]);
    } else if text.contains("/v3/__") {
        text = replace_all(&text, &URL_DEFENSE);
    }
    for _ in 0..LAYERS_MAX {
        let inner = without_redirect(&without_markup(&text));
        let inner = percent_decode_str(&inner).decode_utf8_lossy();
        let inner = join_lines(&without_markup(&inner));
        if inner == text {
            break;
        }
        text = inner;
    }
    text
}

/// Also reads the characters that HTML writes by their numbers: `&#38;`, `&#x26;`.
fn without_markup(text: &str) -> String {
    fn numbered(text: &str) -> Option<(char, &str)> {
        let (number, rest) = text.split_once(';')?;
        let (digits, radix) = number.strip_prefix(['x', 'X']).map_or((number, 10), |it| (it, 16));
        Some((char::from_u32(u32::from_str_radix(digits, radix).ok()?)?, rest))
    }
    let mut plain = String::with_capacity(text.len());
    for (place, piece) in text.split("&#").enumerate() {
        match numbered(piece) {
            _ if place == 0 => plain.push_str(piece),
            Some((letter, rest)) => {
                plain.push(letter);
                plain.push_str(rest);
            }
            None => plain.extend(["&#", piece]),
        }
    }
    replace_all(&plain, &MARKUP)
}

fn replace_all(text: &str, pairs: &[(&str, &str)]) -> String {
    pairs.iter().fold(text.to_owned(), |text, (from, to)| text.replace(from, to))
}

fn is_quoted_printable(text: &str) -> bool {
    let fragment = text.split_once('#').map_or(text, |(_, fragment)| fragment);
    let is_first = fragment.split_once('=').is_some_and(|(_, value)| value.starts_with("3D"));
    is_first || text.split("=3D").nth(2).is_some()
}

/// Decodes the parameters that are in quoted-printable (RFC 2045, section 6.7). In one that was
/// added later, or that follows a record which only begins with `3D`, `t=500` is no escape.
fn from_quoted_printable(text: &str) -> String {
    let mut bytes = Vec::with_capacity(text.len());
    for part in text.split_inclusive(['#', '&']) {
        match quoted_printable::decode(part, ParseMode::Robust) {
            Ok(decoded) if part.contains("=3D") => bytes.extend(decoded),
            _ => bytes.extend(part.bytes()),
        }
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

/// Makes one space of each gap, and removes what cannot be seen.
fn join_lines(text: &str) -> String {
    let mut joined = String::with_capacity(text.len());
    let mut is_after_gap = false;
    for letter in text.chars() {
        // Markdown writes a backslash before `_` and `&`, and a form `+` for a space.
        if letter == '\\' || crate::base::typography::is_invisible(letter) {
            continue;
        }
        if letter.is_whitespace() || matches!(letter, '>' | '|' | '+') {
            is_after_gap = true;
            continue;
        }
        if std::mem::take(&mut is_after_gap) {
            close_gap(&mut joined, letter);
        }
        joined.push(letter);
    }
    joined
}

/// Puts between a text and the next letter what belongs where there was a gap.
fn close_gap(before: &mut String, next: char) {
    if let Some(rest) = before.strip_suffix('=') {
        // Quoted-printable ends a line that goes on with `=`.
        let names = PARAMETERS.iter().chain(&["k1", "course", "item"]);
        let mut before_name = names.filter_map(|name| rest.strip_suffix(name));
        if next == '=' || !before_name.any(|it| it.is_empty() || it.ends_with(['#', '&', ';'])) {
            before.pop();
        }
        return;
    }
    let is_in_escape = matches!(before.as_bytes(), [.., b'%'] | [.., b'%', _])
        || ["&", "&a", "&am", "&amp", "#"].iter().any(|start| before.ends_with(start));
    if !is_in_escape && !before.is_empty() && next != '=' {
        before.push(' ');
    }
}

/// Removes the parameters that a redirecting service has after the address, which it has encoded:
/// `?url=…%23p%3Draft&data=…`.
fn without_redirect(text: &str) -> String {
    let mut kept = String::with_capacity(text.len());
    for between_hashes in text.split_inclusive('#') {
        for (place, piece) in between_hashes.split_inclusive("%23").enumerate() {
            let end = if place == 0 { None } else { end_of_address(piece) };
            kept.push_str(&piece[..end.unwrap_or(piece.len())]);
            if end.is_some() {
                // The quotation mark ends this link; another one may follow.
                kept.push('"');
                kept.extend(["#", "%23"].into_iter().find(|hash| piece.ends_with(hash)));
            }
        }
    }
    kept
}

/// Where a fragment ends whose own `=` or `&` are encoded: at an `&` that is not.
fn end_of_address(fragment: &str) -> Option<usize> {
    let (own, rest) = fragment.split_once('&')?;
    let is_encoded = ["%3D", "%3d", "%26"].iter().any(|escape| own.contains(escape));
    let (name, _) = rest.split_once('=')?;
    let goes_on = name.contains('%') || ["scene", "seed"].contains(&name);
    (is_encoded && !goes_on).then_some(own.len())
}
