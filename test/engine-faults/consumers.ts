import { control } from '../support/planbase.ts';

const consumers = ['search-consumer-1', 'search-consumer-2'];
export const stopConsumers = () => Promise.all(consumers.map((part) => control.stop(part)));
export const startConsumers = () => Promise.all(consumers.map((part) => control.start(part)));
