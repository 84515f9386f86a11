//! A receipt is found in the text and the mail around it.

use super::super::receipts::grade;
use super::read;
use faultline_teaching::course::{FileKind, Receipt};

const RECEIPT: &str = include_str!("../../../courses/receipts/ann.txt");
const OTHER: &str = include_str!("../../../courses/receipts/forged.txt");

fn base64(bytes: &[u8]) -> String {
    let digits = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    let group = |three: &[u8]| {
        let bits = (0..3).fold(0, |bits, at| bits << 8 | usize::from(*three.get(at).unwrap_or(&0)));
        let digit = |at: usize| char::from(digits[bits >> (18 - 6 * at) & 63]);
        String::from_iter((0..4).map(|at| if at <= three.len() { digit(at) } else { '=' }))
    };
    bytes.chunks(57).map(|line| line.chunks(3).map(group).collect::<String>() + "\r\n").collect()
}

/// Escapes all but letters and digits, and breaks the lines with a space after the `=`.
fn quoted_printable(text: &str) -> String {
    let escaped = |byte: &u8| match byte.is_ascii_alphanumeric() {
        true => char::from(*byte).to_string(),
        false => format!("={byte:02X}"),
    };
    let lines = text.as_bytes().chunks(23);
    lines.map(|line| line.iter().map(escaped).collect::<String>() + "= \r\n").collect()
}

fn mail(parts: &[(&str, String)]) -> String {
    let mut mail = "From: Ann <ann@example.org>\r\n\
        Content-Type: multipart/mixed; boundary=b\r\n\r\n"
        .to_owned();
    for (encoding, body) in parts {
        mail += &format!("--b\r\nContent-Transfer-Encoding: {encoding}\r\nX: y\r\n\r\n{body}");
    }
    mail + "--b--\r\n"
}

#[test]
fn a_receipt_is_found_between_signs_beside_an_incomplete_copy_and_in_encoded_mail() {
    let original = Receipt::from_bytes(RECEIPT.as_bytes()).expect("it is sound");
    let course = read(include_str!("../../../courses/course.toml")).expect("it opens");
    let envelope = &RECEIPT[RECEIPT.find("FAULTLINE").expect("it has one")..];
    let html = format!("<p>{}</p>", RECEIPT.replace('\n', "<br>").replace('+', "&#43;"));
    let marked = format!("\u{feff}{RECEIPT}");
    let utf_16: Vec<u8> = marked.encode_utf16().flat_map(u16::to_le_bytes).collect();
    let encoded = mail(&[("base64", base64(RECEIPT.as_bytes()))]);
    for file in [
        format!("I cut it because term<newTerm there.\n\n{RECEIPT}\nThen n1 -> follower.\n"),
        format!("<{envelope}>"),
        format!("<input value=\"{}\">", RECEIPT.replace('\n', "&#10;")),
        format!("receipt={envelope}"),
        format!("{RECEIPT}\n> Like this:\n> FAULTLINE RECEIPT 1 BEGIN\n> ...\n> FAULTLINE END\n"),
        format!("<title>{}…</title>{html}", &envelope[..60]),
        mail(&[("7bit", "Hello.\r\n".to_owned()), ("BASE64", base64(&utf_16))]),
        mail(&[("base64", base64(b"\x89PNG\0\0")), ("base64", base64(html.as_bytes()))]),
        mail(&[("quoted-printable", quoted_printable(&html))]),
        mail(&[("quoted-printable", quoted_printable(&format!("a<b {RECEIPT} c>d")))]),
        mail(&[("base64", base64(encoded.as_bytes()))]),
        encoded.replace("\r\n", "\n"),
    ] {
        assert_eq!(Receipt::from_bytes(file.as_bytes()).as_ref(), Ok(&original), "{file}");
        assert_eq!(FileKind::of(file.as_bytes()), FileKind::Receipt);
        assert_eq!(grade(&course, &file).notes, grade(&course, RECEIPT).notes, "{file}");
    }
}

#[test]
fn another_receipt_in_the_same_file_is_not_passed_over_in_silence() {
    let course = read(include_str!("../../../courses/course.toml")).expect("it opens");
    let cut = format!("{}\n> {RECEIPT}", OTHER.replace("FAULTLINE END", ""));
    assert!(grade(&course, &cut).notes.concat().contains("also has another receipt"));
    for file in [
        format!("{RECEIPT} a<b {OTHER} c>d"),
        mail(&[("8bit", RECEIPT.to_owned()), ("base64", base64(OTHER.as_bytes()))]),
    ] {
        let refused = Receipt::from_bytes(file.as_bytes()).expect_err(&file).to_string();
        assert!(refused.contains("several receipts"), "{refused}");
    }
}
