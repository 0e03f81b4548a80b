/** Zooms the details to the largest size that fits, so that they can be read from far away. While they are open they only get smaller. */
const STEPS = [1.45, 1.3, 1.15, 1];

/** An attachment for the scrolling element; `change` receives the zoom for its content. */
export function filled(change: (zoom: number) => void): (element: HTMLElement) => () => void {
  return (element) => {
    let step = 0;
    change(STEPS[0]!);
    const look = () => {
      if (step < STEPS.length - 1 && (element.scrollHeight > element.clientHeight + 1 || element.scrollWidth > element.clientWidth + 1)) {
        step += 1;
        change(STEPS[step]!);
        requestAnimationFrame(look);
      }
    };
    const content = new ResizeObserver(look);
    const room = new ResizeObserver(() => {
      step = 0;
      change(STEPS[0]!);
      requestAnimationFrame(look);
    });
    room.observe(element);
    for (const child of element.children) content.observe(child);
    return () => {
      content.disconnect();
      room.disconnect();
    };
  };
}
