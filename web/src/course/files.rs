//! Files that the user has dropped or chosen, and reading them.

use crate::base::words;
use faultline_scenario::ScenarioFile;
use js_sys::{Array, Uint8Array};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, File};

/// A file that has not been read yet.
#[derive(Clone, PartialEq)]
pub(super) struct NamedFile {
    pub(super) name: String,
    blob: Blob,
}

/// The files of a list.
pub(super) fn named(files: &Array) -> Vec<NamedFile> {
    let files = files.iter().filter_map(|file| file.dyn_into::<File>().ok());
    files.map(|file| NamedFile { name: path_of(&file), blob: file.into() }).collect()
}

/// The name of a file, with its folders if a folder was chosen. Moodle names those after students.
fn path_of(file: &File) -> String {
    let path = js_sys::Reflect::get(file, &"webkitRelativePath".into()).ok();
    let within_folder = |path: String| Some(path.split_once('/')?.1.to_owned());
    path.and_then(|path| within_folder(path.as_string()?)).unwrap_or_else(|| file.name())
}

/// Bytes as the browser handles files; `None` if it refuses.
pub(super) fn blob(bytes: &[u8]) -> Option<Blob> {
    Blob::new_with_u8_array_sequence(&Array::of1(&Uint8Array::from(bytes))).ok()
}

impl NamedFile {
    /// A file with this content; `None` if the browser refuses.
    pub(super) fn new(name: String, bytes: &[u8]) -> Option<Self> {
        Some(Self { name, blob: blob(bytes)? })
    }

    /// Its content. Of a file that is larger than any that the lab reads, only so much that its
    /// reader refuses it as too large.
    ///
    /// # Errors
    /// If it has disappeared, may not be read, or is a folder.
    pub(super) async fn read(&self) -> Result<Vec<u8>, String> {
        let unreadable = |_| words::plain("page-file-unreadable");
        let end = (ScenarioFile::BYTES_MAX + 1) as f64;
        let start = self.blob.slice_with_f64_and_f64(0.0, end).map_err(unreadable)?;
        let buffer = JsFuture::from(start.array_buffer()).await.map_err(unreadable)?;
        Ok(Uint8Array::new(&buffer).to_vec())
    }
}
