import { testCutImports } from '../../../files/plans/cut-files.fixture.ts';
import { writeMarket } from './market.fixture.ts';

testCutImports([writeMarket([{ number: 1 }])]);
