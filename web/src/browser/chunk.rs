//! Chunks that hold a table of functions: a part of the page that is loaded when it is needed.

/// Defines a module with a function that returns the table if it is loaded, and one that loads it.
/// In a program without chunks it is always there.
macro_rules! chunk {
    ($module:ident, $table:path, $type:ty) => {
        pub(crate) mod $module {
            #[cfg(feature = "chunks")]
            mod split {
                use std::sync::OnceLock;
                use wasm_split_helpers::{SplitLoaderError, wasm_split};

                static LOADED: OnceLock<&'static $type> = OnceLock::new();

                #[wasm_split($module, fallible)]
                fn fetch() -> Result<&'static $type, SplitLoaderError> {
                    Ok(&$table)
                }

                /// The functions, if they are loaded.
                pub(crate) fn loaded() -> Option<&'static $type> {
                    LOADED.get().copied()
                }

                /// Loads the chunk; `false` if that fails. It can be tried again.
                pub(crate) async fn load() -> bool {
                    fetch().await.map(|table| LOADED.get_or_init(|| table)).is_ok()
                }
            }

            #[cfg(feature = "chunks")]
            pub(crate) use split::{load, loaded};

            #[cfg(not(feature = "chunks"))]
            pub(crate) fn loaded() -> Option<&'static $type> {
                Some(&$table)
            }

            #[cfg(not(feature = "chunks"))]
            pub(crate) async fn load() -> bool {
                true
            }
        }
    };
}

pub(crate) use chunk;
