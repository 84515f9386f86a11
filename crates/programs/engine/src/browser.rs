//! The module in the browser's own WebAssembly.

use crate::abi::{ARGUMENTS, Entry, MEMORY_BYTES_MAX, PAGE_BYTES};
use js_sys::{Reflect, Uint8Array};
use std::cell::OnceCell;
use wasm_bindgen::prelude::*;

// Few and plain: the script for each of these is part of the page's first load.
#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = WebAssembly)]
    type Module;
    #[wasm_bindgen(js_namespace = WebAssembly, constructor, catch)]
    fn new(bytes: &[u8]) -> Result<Module, JsValue>;

    #[wasm_bindgen(js_namespace = WebAssembly)]
    type Instance;
    #[wasm_bindgen(js_namespace = WebAssembly, constructor, catch)]
    fn new(module: &Module) -> Result<Instance, JsValue>;

    type Exports;
    #[wasm_bindgen(method, catch)]
    fn run(
        this: &Exports,
        entry: u32,
        a: u32,
        b: u32,
        c: u32,
        d: u32,
        e: u32,
        f: u32,
    ) -> Result<u32, JsValue>;
}

thread_local! {
    static COMPILED: OnceCell<Result<Module, String>> = const { OnceCell::new() };
}

/// An instance of the module.
pub(crate) struct Machine {
    exports: Exports,
    /// Of all its memory. It becomes empty when the memory grows.
    view: Uint8Array,
}

impl Machine {
    pub(crate) fn new() -> Result<Self, String> {
        let instance = COMPILED.with(|compiled| {
            let module = compiled.get_or_init(|| Module::new(crate::module()?).map_err(refusal));
            Instance::new(module.as_ref()?).map_err(refusal)
        })?;
        let exports: Exports = property(&instance, "exports").unchecked_into();
        Ok(Self { view: view_of(&exports), exports })
    }

    /// Whether the browser refuses memory that the module's own limit allows. It does not report a
    /// refusal, so this asks for all of that memory if one is suspected.
    pub(crate) fn lacks_memory(&mut self, is_suspected: impl FnOnce() -> bool) -> bool {
        if !is_suspected() {
            return false;
        }
        let mut run = |entry: Entry, pages| self.run(entry as u32, [pages, 0, 0, 0, 0, 0]);
        let Some(pages) = run(Entry::Pages, 0) else { return true };
        [MEMORY_BYTES_MAX / PAGE_BYTES, pages]
            .into_iter()
            .any(|it| run(Entry::Reset, it) != Some(0))
    }

    /// `None` after a trap.
    pub(crate) fn run(&mut self, entry: u32, [a, b, c, d, e, f]: [u32; ARGUMENTS]) -> Option<u32> {
        self.exports.run(entry, a, b, c, d, e, f).ok()
    }

    pub(crate) fn read(&mut self, address: u32, bytes: &mut [u8]) -> Option<()> {
        self.part(address, bytes.len()).map(|part| part.copy_to(bytes))
    }

    pub(crate) fn write(&mut self, address: u32, bytes: &[u8]) -> Option<()> {
        self.part(address, bytes.len()).map(|part| part.copy_from(bytes))
    }

    fn part(&mut self, address: u32, length: usize) -> Option<Uint8Array> {
        let end = address.checked_add(length as u32)?;
        if end >= self.view.length() {
            self.view = view_of(&self.exports);
        }
        (end <= self.view.length()).then(|| self.view.subarray(address, end))
    }
}

fn view_of(exports: &Exports) -> Uint8Array {
    Uint8Array::new(&property(&property(exports, "memory"), "buffer"))
}

fn property(object: &JsValue, name: &str) -> JsValue {
    Reflect::get(object, &name.into()).unwrap_or_default()
}

fn refusal(error: JsValue) -> String {
    let message = property(&error, "message").as_string().unwrap_or_default();
    format!("the browser did not start the engine for JavaScript: {message}")
}
