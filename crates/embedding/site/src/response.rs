//! What a request is answered with. The headers are those of `docs/hosting.md`.

use crate::Site;
use percent_encoding::percent_decode_str;
use std::borrow::Cow;

/// How many hexadecimal digits the hash in the name of a file has.
const HASH_DIGITS: usize = 16;
const PLAIN_TEXT: &str = "text/plain; charset=utf-8";

/// An answer, before it is sent.
pub(crate) struct Response<'a> {
    status: &'static str,
    content_type: &'static str,
    is_immutable: bool,
    pub(crate) body: Cow<'a, [u8]>,
}

impl<'a> Response<'a> {
    /// The answer to a request such as `GET /index.html?embed=1`.
    pub(crate) fn to(method: &str, target: &str, site: &'a Site) -> Self {
        if method != "GET" && method != "HEAD" {
            return Self::refusal("405 Method Not Allowed");
        }
        match file_name(target).and_then(|name| Some((site.read(&name)?, name))) {
            Some((body, name)) => Self {
                status: "200 OK",
                content_type: content_type(&name),
                is_immutable: has_hash(&name),
                body,
            },
            None => Self::refusal("404 Not Found"),
        }
    }

    /// An answer that has only its status to say.
    pub(crate) fn refusal(status: &'static str) -> Self {
        let body = status.as_bytes().into();
        Self { status, content_type: PLAIN_TEXT, is_immutable: false, body }
    }

    /// All that is sent before the body.
    pub(crate) fn head(&self) -> String {
        let Self { status, content_type, .. } = self;
        let caching = if self.is_immutable { "max-age=31536000, immutable" } else { "no-cache" };
        // Any origin: a sandboxed frame requests the page's own files with `Origin: null`.
        format!(
            "HTTP/1.1 {status}\r\nContent-Type: {content_type}\r\nContent-Length: {}\r\n\
             Cache-Control: {caching}\r\nAccess-Control-Allow-Origin: *\r\n\
             X-Content-Type-Options: nosniff\r\nAllow: GET, HEAD\r\nConnection: close\r\n\r\n",
            self.body.len()
        )
    }
}

fn file_name(target: &str) -> Option<String> {
    let path = target.split(['?', '#']).next()?.strip_prefix('/')?;
    let mut name = percent_decode_str(path).decode_utf8().ok()?.into_owned();
    if name.is_empty() || name.ends_with('/') {
        name.push_str("index.html");
    }
    Some(name)
}

/// Whether a name changes with the contents, as `page-0c3ff8c12fff98d9.wasm` does.
fn has_hash(name: &str) -> bool {
    let hash = name.rsplit_once('-').and_then(|(_, rest)| rest.split_once('.'));
    hash.is_some_and(|(hash, _)| {
        hash.len() == HASH_DIGITS && hash.bytes().all(|byte| byte.is_ascii_hexdigit())
    })
}

fn content_type(name: &str) -> &'static str {
    match name.rsplit_once('.').map_or("", |(_, extension)| extension) {
        "html" => "text/html; charset=utf-8",
        "js" | "mjs" => "text/javascript; charset=utf-8",
        "css" => "text/css; charset=utf-8",
        "wasm" => "application/wasm",
        "json" | "webmanifest" => "application/json",
        "svg" => "image/svg+xml",
        "gif" => "image/gif",
        "png" => "image/png",
        "webp" => "image/webp",
        "woff" => "font/woff",
        "woff2" => "font/woff2",
        "gz" => "application/gzip",
        "xz" => "application/x-xz",
        "txt" | "toml" | "log" => PLAIN_TEXT,
        _ => "application/octet-stream",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const FILES: [(&str, &[u8]); 3] = [
        ("index.html", b"<p>"),
        ("page-0c3ff8c12fff98d9.wasm", b"\0asm"),
        ("concepts/lease-time.json", b"{}"),
    ];

    #[test]
    fn a_file_is_served_with_its_type_and_its_caching_to_any_origin() {
        let site = Site::embedded(&FILES);
        for (target, content_type, caching) in [
            ("/?embed=1", "text/html; charset=utf-8", "no-cache"),
            ("/page-0c3ff8c12fff98d9.wasm", "application/wasm", "max-age=31536000, immutable"),
            ("/concepts/lease%2dtime.json", "application/json", "no-cache"),
        ] {
            let head = Response::to("GET", target, &site).head();
            assert!(head.starts_with("HTTP/1.1 200 OK\r\n"), "{head}");
            assert!(head.contains(&format!("Content-Type: {content_type}\r\n")), "{head}");
            assert!(head.contains(&format!("Cache-Control: {caching}\r\n")), "{head}");
            assert!(head.contains("Access-Control-Allow-Origin: *\r\n"), "{head}");
        }
    }

    #[test]
    fn a_missing_file_with_a_hash_is_not_cached() {
        let head = Response::to("GET", "/a-0c3ff8c12fff98d9.wasm", &Site::embedded(&FILES)).head();
        assert!(head.starts_with("HTTP/1.1 404") && head.contains("no-cache"), "{head}");
    }

    #[test]
    fn nothing_outside_the_folder_is_served() {
        let here = env!("CARGO_MANIFEST_DIR");
        let site = Site::in_folder(format!("{here}/src"));
        assert_eq!(Response::to("GET", "/lib.rs", &site).status, "200 OK");
        for target in [
            "/../Cargo.toml",
            "/%2e%2e/Cargo.toml",
            "/../src/lib.rs",
            "/..%2fCargo.toml",
            "/..%5cCargo.toml",
            &format!("/{here}/Cargo.toml"),
            &format!("/%2f{here}/Cargo.toml"),
            "/lib.rs%00",
            "/%",
            "/%zz",
            "/%ff",
            "*",
            "",
        ] {
            assert_eq!(Response::to("GET", target, &site).status, "404 Not Found", "{target}");
        }
    }

    #[test]
    fn only_reading_is_allowed() {
        assert_eq!(
            Response::to("POST", "/", &Site::embedded(&FILES)).status,
            "405 Method Not Allowed"
        );
    }
}
