import type { ComponentChildren, VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";

interface DialogProps {
  readonly label: string;
  readonly class?: string;
  readonly onClose: () => void;
  readonly children: ComponentChildren;
}

/** Open while it is drawn. The browser keeps the focus inside, and closes it on Escape. */
export function Dialog({ label, class: className, onClose, children }: DialogProps): VNode {
  const ref = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    const dialog = ref.current;
    dialog?.showModal();
    // Closing gives the focus back to the button that opened the dialog. Removing it would not.
    return () => dialog?.close();
  }, []);
  const closeAtBackdrop = ({ target }: MouseEvent): void => {
    if (target === ref.current) onClose();
  };
  return (
    <dialog
      ref={ref}
      class={className}
      aria-label={label}
      onClose={onClose}
      onMouseDown={closeAtBackdrop}
    >
      {children}
    </dialog>
  );
}
