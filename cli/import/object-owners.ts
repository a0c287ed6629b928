/** Hashes an ID to a 53-bit number to save memory, because a nationwide file has millions of IDs. */
const hash = (id: string): number => Number(BigInt(Bun.hash(id)) >> 11n);

interface Version {
  readonly objectId: string;
}

/** Tracks which plan would own each `objectId` in one organization after the lines read so far. */
export class ObjectOwners {
  readonly #newest = new Map<string, Version>();
  readonly #owners = new Map<number, Version>();

  /** Gives a plan these objects in place of its former ones, or returns why it cannot have them. */
  assign(objectId: string, objects: readonly string[]): string | undefined {
    for (const id of objects) {
      const owner = this.#owners.get(hash(id));
      if (owner && owner.objectId !== objectId && this.#newest.get(owner.objectId) === owner)
        return `The objectId ${id} is also in the plan ${owner.objectId}. Give each object its own.`;
    }
    const version = { objectId };
    this.#newest.set(objectId, version);
    for (const id of objects) this.#owners.set(hash(id), version);
    return undefined;
  }
}
