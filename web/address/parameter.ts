/** How the page treats a parameter of its state. */
export interface Parameter {
  /** Whether links, the address bar and so the browser's history may have it. Otherwise it stays in the tab. */
  readonly isPublic?: true;
  /** Whether it describes a household or its location, which Back must not bring back after the page has started over. */
  readonly isHousehold?: true;
  /** Whether it is kept when the page starts over. */
  readonly isLasting?: true;
  /** Whether another value means other content, which is read from the top. */
  readonly isContent?: true;
}

export const choice = { isPublic: true } as const;
export const content = { ...choice, isContent: true } as const;
export const lasting = { ...choice, isLasting: true } as const;
